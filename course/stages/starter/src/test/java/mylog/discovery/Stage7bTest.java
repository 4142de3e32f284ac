package mylog.discovery;

import proglog.course.GossipProtocol;
import proglog.course.discovery.ProbeChecks;

/// Stage indirect-probes: probe, and ask others to probe.
final class Stage7bTest extends ProbeChecks {

    @Override
    protected GossipProtocol.Factory protocol() {
        return Swim::new;
    }
}
