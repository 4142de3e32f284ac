package mylog.membership;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import proglog.course.GossipNode;

/// Atomix's SWIM behind the same interface as your `Gossip` (stage `atomix-gossip`). Thread-safe.
public final class AtomixGossip implements GossipNode {

    /// Starts an `AtomixCluster` that listens on 127.0.0.1 and `port`.
    ///
    /// @param port 0 for any free port
    /// @param failureTimeout how long a suspect stays a member
    /// @throws IOException if the port is in use
    public static AtomixGossip start(
            String name,
            int port,
            List<InetSocketAddress> seeds,
            String tag,
            Duration failureTimeout)
            throws IOException {
        throw new UnsupportedOperationException("stage atomix-gossip");
    }

    /// The address and the port that Atomix listens on.
    @Override
    public InetSocketAddress address() {
        throw new UnsupportedOperationException("stage atomix-gossip");
    }

    /// A copy of the tags, by name, of the members that have neither failed nor left.
    @Override
    public Map<String, String> members() {
        throw new UnsupportedOperationException("stage atomix-gossip");
    }

    /// Tells the others that this member leaves, and then stops Atomix.
    @Override
    public void close() {
        throw new UnsupportedOperationException("stage atomix-gossip");
    }
}
