package mylog.discovery;

import proglog.course.GossipProtocol;
import proglog.course.discovery.SuspicionChecks;

/// Stage suspicion: suspect, and refute.
final class Stage7cTest extends SuspicionChecks {

    @Override
    protected GossipProtocol.Factory protocol() {
        return Swim::new;
    }
}
