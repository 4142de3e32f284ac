package proglog.course.discovery;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import proglog.course.GossipProtocol;
import proglog.course.discovery.Event.Kind;

/// One start of a reader's protocol, and what it believed when it was last asked. For one thread
/// only.
final class SimulatedNode {

    final String name;
    final InetSocketAddress address;
    final List<InetSocketAddress> seeds;
    final String tag;
    final GossipProtocol protocol;
    Map<String, String> members = Map.of();
    Set<String> suspects = Set.of();
    final List<String> dropped = new ArrayList<>(); // since it was asked before that
    boolean isPaused;

    SimulatedNode(
            String name,
            InetSocketAddress address,
            List<InetSocketAddress> seeds,
            String tag,
            GossipProtocol protocol) {
        this.name = name;
        this.address = address;
        this.seeds = seeds;
        this.tag = tag;
        this.protocol = protocol;
    }

    /// Asks the protocol what it believes, and returns what has changed.
    List<Event> observe(int tick) {
        dropped.clear();
        Map<String, String> listed = protocol.members();
        Set<String> suspected = protocol.suspects();
        if (listed.equals(members) && suspected.equals(suspects)) {
            return List.of();
        }
        Set<String> names = new TreeSet<>(members.keySet());
        names.addAll(listed.keySet());
        List<Event> changes = new ArrayList<>();
        for (String other : names) {
            String now = listed.get(other);
            String before = members.get(other);
            if (now == null) {
                dropped.add(other);
                changes.add(belief(tick, Kind.BAD_NEWS, other, "drops " + other));
            } else if (before == null) {
                changes.add(belief(tick, Kind.GOOD_NEWS, other, "lists " + other));
            } else if (!now.equals(before)) {
                changes.add(belief(tick, Kind.GOOD_NEWS, other, "changes the tag of " + other));
            }
            if (suspected.contains(other) && !suspects.contains(other)) {
                changes.add(belief(tick, Kind.BAD_NEWS, other, "suspects " + other));
            } else if (now != null && suspects.contains(other) && !suspected.contains(other)) {
                changes.add(belief(tick, Kind.GOOD_NEWS, other, "no longer suspects " + other));
            }
        }
        members = new TreeMap<>(listed);
        suspects = new TreeSet<>(suspected);
        return List.copyOf(changes);
    }

    private Event belief(int tick, Kind kind, String other, String what) {
        return new Event(tick, kind, name, other, name + " " + what);
    }
}
