package mylog.discovery;

import proglog.course.GossipNode;
import proglog.course.discovery.UdpChecks;

/// Stage udp: gossip over UDP.
final class Stage7eTest extends UdpChecks {

    @Override
    protected GossipNode.Factory node() {
        return Gossip::start;
    }
}
