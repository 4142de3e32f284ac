package mylog.discovery;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import proglog.course.GossipProtocol;

/// Discovers the members of a cluster, and detects their failures. It begins with heartbeats in
/// stage `heartbeats` and becomes SWIM in stages `indirect-probes` to `comeback`.
///
/// Use no thread, socket or clock here: count the ticks, and return the packets to send. Their
/// format is yours.
public final class Swim implements GossipProtocol {

    /// @param address where the others reach this node
    /// @param seeds addresses at which other members may be, now or later; one may be `address`
    /// @param tag any text, which the others must learn
    /// @param random the only source of randomness to use
    public Swim(
            String name,
            InetSocketAddress address,
            List<InetSocketAddress> seeds,
            String tag,
            RandomGenerator random) {
        throw new UnsupportedOperationException("stage heartbeats");
    }

    /// Advances time by one tick. Returns the packets to send, which on most ticks are none.
    @Override
    public List<Packet> tick() {
        throw new UnsupportedOperationException("stage heartbeats");
    }

    /// Handles a packet from the `Swim` at `from`. Returns the responses, if any.
    @Override
    public List<Packet> receive(InetSocketAddress from, byte[] bytes) {
        throw new UnsupportedOperationException("stage heartbeats");
    }

    /// The tags, by name, of this node and of all members that it does not consider dead.
    @Override
    public Map<String, String> members() {
        throw new UnsupportedOperationException("stage heartbeats");
    }

    /// The names of the members that this node suspects. There are none before stage `suspicion`.
    @Override
    public Set<String> suspects() {
        return Set.of();
    }
}
