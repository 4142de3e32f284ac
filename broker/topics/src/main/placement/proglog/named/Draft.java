package proglog.named;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;

/// A catalogue with the choices that a [Placement] has made so far, and what each node holds in it.
/// The first question about a node counts all partitions. After that, neither a question nor a
/// choice depends on their number. Not thread-safe.
final class Draft {

    private final CatalogueState base;
    private final DiskRoom disks;
    private final Map<String, LogState> changed = new LinkedHashMap<>();
    private @Nullable Map<String, Tally> tallies; // by node

    private static final class Tally {
        private final Map<String, Integer> replicasByTopic = new HashMap<>();
        private int replicas;
        private int led;
        private long arrivingBytes;
    }

    Draft(CatalogueState base, DiskRoom disks) {
        this.base = base;
        this.disks = disks;
    }

    /// The catalogue with the choices, which is a copy of all partitions if there are any.
    CatalogueState all() {
        return changed.isEmpty() ? base : base.toBuilder().putAllLogs(changed).build();
    }

    void put(LogState partition) {
        Optional<LogState> before = find(partition.getName());
        if (before.filter(partition::equals).isEmpty()) {
            Map<String, Tally> counted = tallies();
            before.ifPresent(was -> count(was, -1, counted));
            count(partition, 1, counted);
            changed.put(partition.getName(), partition);
        }
    }

    int replicasOn(String node) {
        return tally(node).replicas;
    }

    int replicasOn(String node, String topic) {
        return tally(node).replicasByTopic.getOrDefault(topic, 0);
    }

    /// Of how many partitions besides `partition` the preferred leader is on `node`.
    int othersLedBy(String node, LogState partition) {
        boolean leadsIt =
                find(partition.getName())
                        .filter(stored -> stored.getCopies(0).getNode().equals(node))
                        .isPresent();
        return tally(node).led - (leadsIt ? 1 : 0);
    }

    /// Whether `node` has room for `partition`, beside the replicas that it still copies.
    boolean fits(String node, LogState partition) {
        return disks.fits(node, partition, tally(node).arrivingBytes);
    }

    private Optional<LogState> find(String name) {
        return Optional.ofNullable(changed.getOrDefault(name, base.getLogsMap().get(name)));
    }

    private Tally tally(String node) {
        return tallies().computeIfAbsent(node, _ -> new Tally());
    }

    private Map<String, Tally> tallies() {
        if (tallies == null) {
            Map<String, Tally> counted = new HashMap<>();
            base.getLogsMap().values().forEach(partition -> count(partition, 1, counted));
            tallies = counted;
        }
        return tallies;
    }

    private void count(LogState partition, int sign, Map<String, Tally> counted) {
        String topic = PartitionNames.topic(partition.getName());
        for (int i = 0; i < partition.getCopiesCount(); i++) {
            CopyState replica = partition.getCopies(i);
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
