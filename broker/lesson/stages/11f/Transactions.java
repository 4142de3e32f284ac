package mylog.broker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import proglog.course.broker.Broker;
import proglog.course.broker.Outcome;

/// What the coordinator knows of transactions. Each is open, then decided, and finished when all
/// its partitions have their markers. Not thread-safe.
final class Transactions {

    /// No two transactions have the same, so a late request finds only its own.
    record Id(String name, long epoch, long number) {

        Id next() {
            return new Id(name, epoch, number + 1);
        }
    }

    record Decided(Id id, boolean commits, List<String> partitions) {}

    private final Map<Id, Set<String>> unfinished = new LinkedHashMap<>();
    private final Map<Id, Boolean> decisions = new HashMap<>();
    private final Map<Id, Long> deadlines = new LinkedHashMap<>(); // of the open ones
    private final Map<String, Long> epochs = new HashMap<>();
    private final Map<Stamp, Long> granted = new HashMap<>();

    /// Returns the epoch of a new producer, and the same one for a copy of its request.
    long register(Stamp stamp, String name) {
        long epoch = granted.computeIfAbsent(stamp, _ -> epochs.merge(name, 1L, Long::sum));
        for (Id id : List.copyOf(deadlines.keySet())) {
            if (isFenced(id)) {
                decide(id, false);
            }
        }
        return epoch;
    }

    private boolean isFenced(Id id) {
        return id.epoch() < epochs.getOrDefault(id.name(), 0L);
    }

    /// Returns whether the partition will get a marker.
    boolean enlist(Id id, String partition, long now) {
        if (decisions.containsKey(id) || isFenced(id)) {
            return false;
        }
        deadlines.putIfAbsent(id, now + Broker.TRANSACTION_TICKS);
        unfinished.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(partition);
        return true;
    }

    /// Only the first decision counts, and each later one is told of it.
    Outcome decide(Id id, boolean commits) {
        deadlines.remove(id);
        if (decisions.computeIfAbsent(id, _ -> commits && !isFenced(id))) {
            return Outcome.COMMITTED;
        }
        return isFenced(id) ? Outcome.FENCED : Outcome.ABORTED;
    }

    boolean finish(Id id) {
        return unfinished.remove(id) != null;
    }

    /// Those that still need markers.
    List<Decided> decided() {
        List<Decided> decided = new ArrayList<>();
        unfinished.forEach((id, partitions) -> {
            Boolean commits = decisions.get(id);
            if (commits != null) {
                decided.add(new Decided(id, commits, List.copyOf(partitions)));
            }
        });
        return decided;
    }

    List<Id> overdue(long now) {
        return deadlines.entrySet().stream()
                .filter(deadline -> now > deadline.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
