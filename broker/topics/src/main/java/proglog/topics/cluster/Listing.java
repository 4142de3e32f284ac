package proglog.topics.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.PartitionEntry;

/// The descriptions of all partitions, which the console and waiting commands ask for every few
/// seconds. A partition is described again only after a change. Thread-safe.
public final class Listing {

    private record Described(List<?> basis, LogInfo info) {}

    // Guarded by this.
    private final Map<String, Described> known = new HashMap<>(); // by name
    private List<String> order = List.of();
    private List<?> cluster = List.of();

    /// Describes `partitions` as `round` does, sorted by name.
    public synchronized List<LogInfo> of(
            Map<String, PartitionEntry> partitions, Descriptions round) {
        if (order.size() != partitions.size() || !partitions.keySet().containsAll(order)) {
            order = partitions.keySet().stream().sorted(PartitionNames.ORDER).toList();
            known.keySet().retainAll(partitions.keySet());
        }
        List<?> before = cluster;
        cluster = round.basis();
        if (!cluster.equals(before)) {
            known.clear();
        }
        return order.stream()
                .map(name -> of(Objects.requireNonNull(partitions.get(name)), round))
                .toList();
    }

    private LogInfo of(PartitionEntry partition, Descriptions round) {
        List<?> basis = new ReplicaSet(partition, round::report).basis();
        Described last = known.get(partition.getName());
        // Each reader may or may not see the id of an open transaction.
        if (last != null && last.basis().equals(basis) && !last.info().hasLastStableOffset()) {
            return last.info();
        }
        LogInfo info = round.of(partition);
        known.put(partition.getName(), new Described(basis, info));
        return info;
    }
}
