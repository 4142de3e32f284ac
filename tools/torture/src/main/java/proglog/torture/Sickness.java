package proglog.torture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Records when each regular node was sick: from the beginning of a fault on it until the cluster
/// has recovered. For many threads. Times are nanoseconds since the start of the run.
final class Sickness {

    private final int nodes;
    private final LongSupplier clock;
    private final List<Change> changes = new ArrayList<>(); // guarded by this

    /// @param nodes the number of regular nodes
    Sickness(int nodes, LongSupplier clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    /// From `time` on these nodes are sick.
    private record Change(long time, Set<String> sick) {}

    /// A period. Immutable.
    record Period(long start, long end) {}

    /// A fault hits `node`.
    synchronized void begins(String node) {
        Set<String> sick = new HashSet<>(sick());
        sick.add(node);
        changes.add(new Change(clock.getAsLong(), sick));
    }

    /// `node` has recovered.
    synchronized void ends(String node) {
        Set<String> sick = new HashSet<>(sick());
        if (sick.remove(node)) {
            changes.add(new Change(clock.getAsLong(), sick));
        }
    }

    synchronized boolean isSick(String node) {
        return sick().contains(node);
    }

    private Set<String> sick() {
        return changes.isEmpty() ? Set.of() : changes.getLast().sick();
    }

    /// A number that grows with each fault and each recovery.
    synchronized long count() {
        return changes.size();
    }

    /// Whether `node` has been well for the last `time`.
    boolean hasBeenWell(String node, Duration time) {
        return hasHeld(sick -> !sick.contains(node), time);
    }

    /// Whether a majority has been well for the last `time`.
    boolean hasMajorityBeenWell(Duration time) {
        return hasHeld(this::isMinority, time);
    }

    /// Whether all nodes have been well for the last `time`.
    boolean haveAllBeenWell(Duration time) {
        return hasHeld(Set::isEmpty, time);
    }

    private synchronized boolean hasHeld(Predicate<Set<String>> condition, Duration time) {
        long now = clock.getAsLong();
        return condition.test(sick())
                && periods(condition, now).getLast().start() <= now - time.toNanos();
    }

    /// The periods until now in which a majority was well.
    synchronized List<Period> majorityWell() {
        return periods(this::isMinority, clock.getAsLong());
    }

    /// The same in which no two nodes were sick.
    synchronized List<Period> oneSickAtMost() {
        return periods(sick -> sick.size() <= 1, clock.getAsLong());
    }

    private boolean isMinority(Set<String> sick) {
        return sick.size() <= nodes / 2;
    }

    private List<Period> periods(Predicate<Set<String>> condition, long now) {
        List<Period> periods = new ArrayList<>();
        long start = 0;
        boolean held = true; // nobody is sick before the first change
        for (Change change : changes) {
            boolean holds = condition.test(change.sick());
            if (held && !holds) {
                periods.add(new Period(start, change.time()));
            } else if (holds && !held) {
                start = change.time();
            }
            held = holds;
        }
        if (held) {
            periods.add(new Period(start, now));
        }
        return periods;
    }
}
