package proglog.course.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import proglog.course.GossipNode;
import proglog.course.GossipProtocol;
import proglog.course.UdpGossip;

/// The simplest membership, for a node without the gossip of chapter 7. Ten times a second, a node
/// sends every member that it knows to every address that it knows. It never notices a death, and
/// its traffic grows with the cube of the cluster's size. For one thread only.
///
/// ```text
/// "member" "\n" name "\n" tag        one datagram, in UTF-8
/// ```
public final class Roster implements GossipProtocol {

    private static final String MEMBER = "member";
    private static final int PERIOD_TICKS = 5;

    private final Map<String, String> tags = new HashMap<>();
    private final Set<InetSocketAddress> addresses;
    private long ticks;

    private Roster(String name, List<InetSocketAddress> seeds, String tag) {
        tags.put(name, tag);
        addresses = new HashSet<>(seeds);
    }

    /// Binds `udpPort` on 127.0.0.1, and returns the running node, as `Gossip.start` of stage udp
    /// does.
    ///
    /// @param seeds addresses at which other members may be, now or later
    /// @param tag any text, which the other members learn
    /// @throws IOException if the port is taken
    public static GossipNode start(
            String name, int udpPort, List<InetSocketAddress> seeds, String tag)
            throws IOException {
        return UdpGossip.start(
                new InetSocketAddress(Layout.HOST, udpPort), new Roster(name, seeds, tag));
    }

    @Override
    public List<Packet> tick() {
        List<Packet> packets = new ArrayList<>();
        if (ticks++ % PERIOD_TICKS == 0) {
            tags.forEach((name, tag) -> {
                byte[] member = String.join("\n", MEMBER, name, tag).getBytes(UTF_8);
                addresses.forEach(to -> packets.add(new Packet(to, member)));
            });
        }
        return packets;
    }

    @Override
    public List<Packet> receive(InetSocketAddress from, byte[] bytes) {
        String[] lines = new String(bytes, UTF_8).split("\n", 3);
        if (lines.length == 3 && lines[0].equals(MEMBER)) {
            addresses.add(from);
            tags.putIfAbsent(lines[1], lines[2]);
        }
        return List.of();
    }

    @Override
    public Map<String, String> members() {
        return Map.copyOf(tags);
    }

    @Override
    public Set<String> suspects() {
        return Set.of();
    }
}
