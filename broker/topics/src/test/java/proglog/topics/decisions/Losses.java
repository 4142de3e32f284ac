package proglog.topics.decisions;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.PartitionEntry;

/// The replicas that faults have destroyed. A partition must survive one such loss at a time by
/// itself, if it has three voters. After more, it may need an operator.
final class Losses {

    /// @param ticket above all that were drawn before, and below all later ones
    private record Loss(String node, long ticket) {}

    private final SimulatedCluster cluster;
    private final Map<Long, Set<Loss>> unrepaired = new HashMap<>(); // by the partition's id
    private final Set<String> beyondRepair = new HashSet<>();

    Losses(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /// `node` loses its replica of `partition`, if it has one.
    void add(SimulatedNode node, PartitionEntry partition) {
        if (Assignments.on(partition, node.name).isEmpty()) {
            return;
        }
        String group = Assignments.group(partition);
        Set<Loss> losses = unrepaired.computeIfAbsent(partition.getId(), _ -> new HashSet<>());
        losses.removeIf(loss -> loss.node.equals(node.name) || isRepaired(loss, partition));
        losses.add(new Loss(node.name, cluster.nextNumber()));
        LogEntry committed = cluster.safety.committed(group);
        int voters = committed.index == 0 ? cluster.founders(partition) : committed.formerVoters;
        if (losses.size() > 1 || Integer.bitCount(voters) < Assignments.REPLICATION_FACTOR) {
            beyondRepair.add(group);
        }
    }

    private static boolean isRepaired(Loss loss, PartitionEntry partition) {
        return Assignments.on(partition, loss.node)
                .map(now -> Assignments.votes(now) && now.getTicket() > loss.ticket)
                .orElse(true);
    }

    /// A recovery may have chosen files whose loss no node had noticed.
    boolean mayNeedOperator(PartitionEntry partition) {
        String group = Assignments.group(partition);
        return beyondRepair.contains(group)
                || (partition.getGeneration() > 0
                        && cluster.safety.committed(group).index == 0
                        && unrepaired.containsKey(partition.getId()));
    }
}
