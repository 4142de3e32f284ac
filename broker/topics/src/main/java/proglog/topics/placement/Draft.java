package proglog.topics.placement;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.Edit;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// A catalogue with the choices that a [Placement] has made so far, and what each node holds in it.
/// The first question about a node counts all partitions. After that, neither a question nor a
/// choice depends on their number. Not thread-safe.
public final class Draft implements Edit.Target {

    private final CatalogueState base;
    private final DiskRoom disks;
    private final Map<String, Optional<PartitionEntry>> changed = new LinkedHashMap<>();
    private Map<String, Optional<PartitionEntry>> beforeEdit = new HashMap<>();
    private @Nullable Map<String, Tally> tallies; // by node

    private static final class Tally {
        private final Map<String, Integer> replicasByTopic = new HashMap<>();
        private int replicas;
        private int led;
        private long arrivingBytes;
    }

    public Draft(CatalogueState base, DiskRoom disks) {
        this.base = base;
        this.disks = disks;
    }

    /// The catalogue with the choices, which is a copy of all partitions if there are any.
    public CatalogueState all() {
        if (changed.isEmpty()) {
            return base;
        }
        CatalogueState.Builder all = base.toBuilder();
        changed.forEach((name, partition) ->
                partition.ifPresentOrElse(
                        now -> all.putPartitions(name, now), () -> all.removePartitions(name)));
        return all.build();
    }

    public List<PartitionEntry> partitions(String topic) {
        return PartitionNames.partitions(topic, this::find);
    }

    public void put(PartitionEntry partition) {
        set(partition.getName(), Optional.of(partition));
    }

    /// The partitions of the topic that begins with `first`, and of no later topic of its name.
    public List<PartitionEntry> topic(PartitionEntry first) {
        String topic = PartitionNames.topic(first.getName());
        if (!topic.equals(first.getName())) {
            throw new IllegalArgumentException(
                    "'%s' is a partition: it is configured and deleted with '%s'"
                            .formatted(first.getName(), topic));
        }
        List<PartitionEntry> now = partitions(topic);
        return !now.isEmpty() && now.getFirst().getId() == first.getId() ? now : List.of();
    }

    /// Deletes that [#topic].
    public void delete(PartitionEntry first) {
        topic(first).forEach(partition -> set(partition.getName(), Optional.empty()));
    }

    private void set(String name, Optional<PartitionEntry> partition) {
        Optional<PartitionEntry> before = find(name);
        if (!before.equals(partition)) {
            Map<String, Tally> counted = tallies();
            before.ifPresent(was -> count(was, -1, counted));
            partition.ifPresent(now -> count(now, 1, counted));
            beforeEdit.putIfAbsent(name, before);
            changed.put(name, partition);
            if (partition.isEmpty() && !base.containsPartitions(name)) { // a creation is taken back
                changed.remove(name);
            }
        }
    }

    @Override
    public long editedBytes() {
        return beforeEdit.entrySet().stream()
                .flatMap(was -> find(was.getKey()).or(was::getValue).stream())
                .mapToLong(PartitionEntry::getSerializedSize)
                .sum();
    }

    @Override
    public void endEdit(boolean keeps) {
        if (!keeps) {
            new HashMap<>(beforeEdit).forEach(this::set);
        }
        beforeEdit = new HashMap<>();
    }

    int replicasOn(String node) {
        return tally(node).replicas;
    }

    int replicasOn(String node, String topic) {
        return tally(node).replicasByTopic.getOrDefault(topic, 0);
    }

    /// Of how many partitions besides `partition` the preferred leader is on `node`.
    int othersLedBy(String node, PartitionEntry partition) {
        boolean leadsIt =
                find(partition.getName())
                        .filter(stored -> stored.getReplicas(0).getNode().equals(node))
                        .isPresent();
        return tally(node).led - (leadsIt ? 1 : 0);
    }

    /// Whether `node` has room for `partition`, beside the replicas that it still copies.
    boolean fits(String node, PartitionEntry partition) {
        return disks.fits(node, partition, tally(node).arrivingBytes);
    }

    public Optional<PartitionEntry> find(String name) {
        return changed.getOrDefault(name, Optional.ofNullable(base.getPartitionsMap().get(name)));
    }

    private Tally tally(String node) {
        return tallies().computeIfAbsent(node, _ -> new Tally());
    }

    private Map<String, Tally> tallies() {
        if (tallies == null) {
            Map<String, Tally> counted = new HashMap<>();
            base.getPartitionsMap().values().forEach(partition -> count(partition, 1, counted));
            tallies = counted;
        }
        return tallies;
    }

    private void count(PartitionEntry partition, int sign, Map<String, Tally> counted) {
        String topic = PartitionNames.topic(partition.getName());
        for (int i = 0; i < partition.getReplicasCount(); i++) {
            ReplicaEntry replica = partition.getReplicas(i);
            Tally tally = counted.computeIfAbsent(replica.getNode(), _ -> new Tally());
            tally.replicas += sign;
            tally.replicasByTopic.merge(topic, sign, Integer::sum);
            tally.led += i == 0 ? sign : 0;
            if (!Assignments.votes(replica) && !replica.getIsLeaving()) {
                tally.arrivingBytes += sign * disks.lack(replica.getNode(), partition);
            }
        }
    }
}
