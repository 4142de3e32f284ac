package mylog.node;

import proglog.course.node.Dns;
import proglog.course.node.MovingChecks;

/// Stage addresses.
final class Stage10eTest extends MovingChecks {

    @Override
    protected Dns.GossipStarter gossip() {
        return DnsGossip::start;
    }
}
