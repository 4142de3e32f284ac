package proglog.console;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.cluster.PartitionFigures;

/// Where the replicas of some topics are, and which partitions lack one. Its size does not grow
/// with the number of partitions. Immutable.
///
/// @param lacking the partitions that lack a replica or a leader, the worst first, up to a limit
/// @param lackingCount the number of all such partitions
/// @param nodes by name; a node without a replica is absent
record ReplicaCensus(List<Lacking> lacking, int lackingCount, SortedMap<String, Share> nodes) {

    private static final int LISTED = 5;
    private static final Comparator<Lacking> WORST_FIRST =
            Comparator.comparing(Lacking::hasLeader).thenComparingInt(Lacking::inSync);

    /// @param missing the replicas that are not in sync
    record Lacking(
            String topic,
            int partition,
            boolean hasLeader,
            int inSync,
            int wanted,
            List<ReplicaView> missing) {}

    /// The numbers of a node's replicas, and of those among them that lead.
    record Share(int replicas, int leaders) {

        private Share plus(Share other) {
            return new Share(replicas + other.replicas, leaders + other.leaders);
        }
    }

    /// @param topics the partitions of each topic, in order
    static ReplicaCensus of(SortedMap<String, List<LogInfo>> topics) {
        List<Lacking> lacking = new ArrayList<>();
        SortedMap<String, Share> nodes = new TreeMap<>();
        topics.forEach((topic, logs) -> {
            for (int partition = 0; partition < logs.size(); partition++) {
                LogInfo log = logs.get(partition);
                if (log.getLeader().isEmpty() || PartitionFigures.isUnderReplicated(log)) {
                    lacking.add(lacking(topic, partition, log));
                }
                for (CopyInfo replica : log.getCopiesList()) {
                    int leaders = replica.getNode().equals(log.getLeader()) ? 1 : 0;
                    nodes.merge(replica.getNode(), new Share(1, leaders), Share::plus);
                }
            }
        });
        return new ReplicaCensus(
                lacking.stream().sorted(WORST_FIRST).limit(LISTED).toList(), lacking.size(), nodes);
    }

    private static Lacking lacking(String topic, int partition, LogInfo log) {
        List<String> synced = PartitionFigures.inSync(log);
        List<ReplicaView> missing =
                log.getCopiesList().stream()
                        .filter(replica -> !synced.contains(replica.getNode()))
                        .map(ReplicaView::of)
                        .toList();
        int inSync = synced.size();
        boolean hasLeader = !log.getLeader().isEmpty();
        return new Lacking(topic, partition, hasLeader, inSync, inSync + log.getMissing(), missing);
    }
}
