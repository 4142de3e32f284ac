package proglog.console;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import proglog.consensus.ClusterNode;
import proglog.consensus.Leadership;

/// The last changes of leader, the newest last. Thread-safe.
final class LeadershipHistory {

    private static final int KEPT = 24;

    private final InstantSource clock;
    private final Deque<LeadershipChange> known = new ArrayDeque<>(); // guarded by this

    LeadershipHistory(InstantSource clock) {
        this.clock = clock;
    }

    synchronized void add(Leadership now) {
        // A node that joins knows its leader by address first, and is told again with the name.
        if (now.leader().filter(node -> node.name().equals(node.raftAddress())).isPresent()) {
            return;
        }
        String leader = now.leader().map(ClusterNode::name).orElse("");
        if (now.term() == 0 || (!known.isEmpty() && isSame(known.getLast(), now.term(), leader))) {
            return;
        }
        if (known.size() == KEPT) {
            known.remove();
        }
        known.add(new LeadershipChange(clock.millis(), now.term(), leader));
    }

    // A new leader is reported twice: when elected, and when it has applied all entries.
    private static boolean isSame(LeadershipChange last, long term, String leader) {
        return last.term() == term && last.leader().equals(leader);
    }

    synchronized List<LeadershipChange> all() {
        return List.copyOf(known);
    }
}
