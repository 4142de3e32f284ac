package proglog.named;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.LogState;

/// The partitions that the catalogue places on one node, and how that changes. Not thread-safe.
final class AssignedPartitions {

    private final String node;
    private final Map<Long, LogState> here = new HashMap<>(); // by id
    private CatalogueState seen = CatalogueState.getDefaultInstance();

    AssignedPartitions(String node) {
        this.node = node;
    }

    Optional<LogState> find(long id) {
        return Optional.ofNullable(here.get(id));
    }

    /// Moves on to the catalogue `all`. Returns the ids of the partitions of which the node may
    /// have files, and that have changed.
    @SuppressWarnings("ReferenceEquality") // an unchanged catalogue is the same object
    Set<Long> update(CatalogueState all) {
        Set<Long> changed = new HashSet<>();
        if (all == seen) {
            return changed;
        }
        Map<String, LogState> before = seen.getLogsMap();
        Map<String, LogState> after = all.getLogsMap();
        seen = all;
        Set<Long> touched = new HashSet<>();
        before.forEach((name, was) -> {
            LogState now = after.get(name);
            if (now == null || now.getId() != was.getId()) {
                touched.add(was.getId());
                changed.add(was.getId()); // also for files that were set aside
            }
        });
        after.forEach((name, now) -> {
            if (!now.equals(before.get(name))) {
                touched.add(now.getId());
            }
        });
        touched.stream().filter(id -> here.remove(id) != null).forEach(changed::add);
        // By id, so that a partition returns when another one with its id is deleted.
        for (LogState now : after.values()) {
            if (touched.contains(now.getId()) && Assignments.on(now, node).isPresent()) {
                here.put(now.getId(), now);
                changed.add(now.getId());
            }
        }
        return changed;
    }
}
