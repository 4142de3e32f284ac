package mylog.discovery;

import proglog.course.GossipProtocol;
import proglog.course.discovery.HeartbeatChecks;

/// Stage heartbeats: join through a seed, and notice a death.
final class Stage7aTest extends HeartbeatChecks {

    @Override
    protected GossipProtocol.Factory protocol() {
        return Swim::new;
    }
}
