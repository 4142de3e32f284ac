package mylog.discovery;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import proglog.course.GossipProtocol;

/// Sends heartbeats to every address that it knows, and drops a member whose heartbeats end.
public final class Swim implements GossipProtocol {

    private static final int PERIOD_TICKS = 15;
    private static final int SILENCE_TICKS = 50;

    private record Heard(Member member, long at) {}

    private final Member self;
    private final Set<InetSocketAddress> addresses;
    private final Map<String, Heard> byName = new TreeMap<>();
    private long now;

    public Swim(
            String name,
            InetSocketAddress address,
            List<InetSocketAddress> seeds,
            String tag,
            RandomGenerator random) {
        this.self = new Member(name, address, tag);
        this.addresses = new LinkedHashSet<>(seeds);
    }

    @Override
    public List<Packet> tick() {
        byName.values().removeIf(heard -> now - heard.at() > SILENCE_TICKS);
        if (now++ % PERIOD_TICKS != 0) {
            return List.of();
        }
        List<Member> view = byName.values().stream().map(Heard::member).toList();
        byte[] heartbeat = new Message(self, view).encode();
        return addresses.stream()
                .filter(to -> !to.equals(self.address()))
                .map(to -> new Packet(to, heartbeat))
                .toList();
    }

    // Only its own heartbeat shows that a member lives. What others say may be old.
    @Override
    public List<Packet> receive(InetSocketAddress from, byte[] bytes) {
        Message heartbeat = Message.decode(bytes);
        byName.put(heartbeat.sender().name(), new Heard(heartbeat.sender(), now));
        addresses.add(from);
        heartbeat.view().forEach(member -> addresses.add(member.address()));
        return List.of();
    }

    @Override
    public Map<String, String> members() {
        Map<String, String> tags = new HashMap<>(Map.of(self.name(), self.tag()));
        byName.forEach((name, heard) -> tags.put(name, heard.member().tag()));
        return tags;
    }

    @Override
    public Set<String> suspects() {
        return Set.of();
    }
}
