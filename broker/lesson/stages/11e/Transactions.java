package mylog.broker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import proglog.course.broker.Outcome;

/// What the coordinator knows of transactions. Each is open, then decided, and finished when all
/// its partitions have their markers. Not thread-safe.
final class Transactions {

    /// No two transactions have the same, so a late request finds only its own.
    record Id(Stamp producer, long number) {

        Id next() {
            return new Id(producer, number + 1);
        }
    }

    record Decided(Id id, boolean commits, List<String> partitions) {}

    private final Map<Id, Set<String>> unfinished = new LinkedHashMap<>();
    private final Map<Id, Boolean> decisions = new HashMap<>();

    /// Returns whether the partition will get a marker.
    boolean enlist(Id id, String partition) {
        if (decisions.containsKey(id)) {
            return false;
        }
        unfinished.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(partition);
        return true;
    }

    /// Only the first decision counts, and each later one is told of it.
    Outcome decide(Id id, boolean commits) {
        return decisions.computeIfAbsent(id, _ -> commits) ? Outcome.COMMITTED : Outcome.ABORTED;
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
}
