package mylog.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import proglog.course.GossipNode;
import proglog.course.GossipProtocol;
import proglog.course.node.Dns;

/// Your `Swim` for nodes that are known by their DNS names. Not thread-safe.
public final class DnsGossip implements GossipProtocol {

    /// Runs a new `DnsGossip` at `listen`, with `UdpGossip.start`.
    ///
    /// @param seeds names of nodes, which may not resolve yet; one may be `name`
    public static GossipNode start(
            String name, InetSocketAddress listen, List<String> seeds, String tag, Dns dns)
            throws IOException {
        throw new UnsupportedOperationException("stage addresses");
    }

    @Override
    public List<Packet> tick() {
        throw new UnsupportedOperationException("stage addresses");
    }

    @Override
    public List<Packet> receive(InetSocketAddress from, byte[] bytes) {
        throw new UnsupportedOperationException("stage addresses");
    }

    @Override
    public Map<String, String> members() {
        throw new UnsupportedOperationException("stage addresses");
    }

    @Override
    public Set<String> suspects() {
        throw new UnsupportedOperationException("stage addresses");
    }
}
