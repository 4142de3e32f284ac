package mylog.discovery;

import proglog.course.GossipProtocol;
import proglog.course.discovery.ComebackChecks;

/// Stage comeback: come back from the dead.
final class Stage7dTest extends ComebackChecks {

    @Override
    protected GossipProtocol.Factory protocol() {
        return Swim::new;
    }
}
