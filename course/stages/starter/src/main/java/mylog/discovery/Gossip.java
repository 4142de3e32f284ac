package mylog.discovery;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import proglog.course.GossipNode;

/// Runs a [Swim] on a UDP socket, with a tick every 20 ms (stage `udp`). Thread-safe.
public final class Gossip implements GossipNode {

    /// Binds `udpPort` on 127.0.0.1, starts a thread that serves the socket, and returns.
    ///
    /// @param udpPort 0 for any free port
    /// @throws IOException if the port is in use
    public static Gossip start(String name, int udpPort, List<InetSocketAddress> seeds, String tag)
            throws IOException {
        throw new UnsupportedOperationException("stage udp");
    }

    /// The address and the port that the socket is bound to.
    @Override
    public InetSocketAddress address() {
        throw new UnsupportedOperationException("stage udp");
    }

    /// A copy of the live members' tags by name, this node included.
    @Override
    public Map<String, String> members() {
        throw new UnsupportedOperationException("stage udp");
    }

    /// Closes the socket and stops the thread. To the other members, that looks like a crash.
    @Override
    public void close() {
        throw new UnsupportedOperationException("stage udp");
    }
}
