package proglog.topics.decisions;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.SharedIds;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;

/// What the events have told a node's core about the cluster. Not thread-safe.
final class NodeView {

    final String self;
    final Map<String, NodeReport> reports = new HashMap<>(); // of the nodes that are up
    final Map<String, Long> lastHeard = new HashMap<>(); // when each node has last responded
    Map<String, Long> polledAt = Map.of(); // see NodeCore.Status
    long now;
    CatalogueState catalogue = CatalogueState.getDefaultInstance();
    SharedIds shared = SharedIds.of(catalogue);
    List<ClusterNode> members = List.of();
    boolean isCurrent;
    boolean isDiskFull;
    boolean isStopping;

    private Map<Long, PartitionEntry> byId = new HashMap<>();

    NodeView(String self) {
        this.self = self;
    }

    /// Indexes the partitions of [#catalogue]. Returns the ids whose entry has changed or is gone.
    SortedSet<Long> index() {
        // A partition that a half-built index lacks would count as deleted.
        Map<Long, PartitionEntry> next = HashMap.newHashMap(catalogue.getPartitionsCount());
        for (PartitionEntry partition : catalogue.getPartitionsMap().values()) {
            next.merge(partition.getId(), partition, (one, twin) -> isHere(one) ? one : twin);
        }
        Map<Long, PartitionEntry> before = byId;
        byId = next;
        SortedSet<Long> changed = new TreeSet<>();
        byId.forEach((id, partition) -> {
            if (!partition.equals(before.remove(id))) {
                changed.add(id);
            }
        });
        changed.addAll(before.keySet());
        return changed;
    }

    /// The indexed partitions that have a replica on this node.
    List<Long> idsHere() {
        return byId.values().stream().filter(this::isHere).map(PartitionEntry::getId).toList();
    }

    Optional<PartitionEntry> partition(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    /// Whether the catalogue places a replica of `partition` on this node.
    boolean isHere(PartitionEntry partition) {
        return Assignments.on(partition, self).isPresent();
    }

    Optional<NodeReport> report(String node) {
        return Optional.ofNullable(reports.get(node));
    }

    ReplicaSet replicas(PartitionEntry partition) {
        return new ReplicaSet(partition, this::report);
    }

    Optional<ClusterNode> member(String name) {
        return members.stream().filter(node -> node.name().equals(name)).findAny();
    }

    /// For a node that has never responded, the time begins with the first call.
    boolean isSilentFor(String node, Duration time) {
        return now - lastHeard.computeIfAbsent(node, _ -> now) > time.toNanos();
    }

    /// The time `delay` from now.
    long after(Duration delay) {
        return now + delay.toNanos();
    }
}
