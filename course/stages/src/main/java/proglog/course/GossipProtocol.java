package proglog.course;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/// One node's part in finding out which members of a cluster are alive. It has no thread, socket or
/// clock: its caller hands in ticks and packets, and sends the packets that it returns. For one
/// thread only.
public interface GossipProtocol {

    /// One tick has passed. Returns the packets to send.
    List<Packet> tick();

    /// A packet has arrived. Returns the packets to send.
    List<Packet> receive(InetSocketAddress from, byte[] bytes);

    /// The tags, by name, of the members that this node does not take for dead, itself included.
    Map<String, String> members();

    /// The names of those [#members()] that this node suspects to be dead.
    Set<String> suspects();

    /// Bytes in any format, on their way to an address.
    @SuppressWarnings("ArrayRecordComponent") // Packets are sent, and never compared.
    record Packet(InetSocketAddress to, byte[] bytes) {

        /// The most that a UDP datagram holds.
        public static final int MAX_BYTES = 65_507;

        /// Refuses more than [#MAX_BYTES].
        public Packet {
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException(
                        "a packet of " + bytes.length + " bytes does not fit a datagram");
            }
        }
    }

    /// The constructor of a protocol.
    interface Factory {

        /// A node that has just started.
        ///
        /// @param address where the others reach it
        /// @param seeds addresses at which other members may be, now or later
        /// @param random its only source of chance, so that a run can be repeated
        GossipProtocol create(
                String name,
                InetSocketAddress address,
                List<InetSocketAddress> seeds,
                String tag,
                RandomGenerator random);
    }
}
