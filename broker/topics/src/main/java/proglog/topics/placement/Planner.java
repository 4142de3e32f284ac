package proglog.topics.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import proglog.topics.placement.BalancePlan.Node;
import proglog.topics.placement.BalancePlan.PartitionLoad;
import proglog.topics.v1.RebalanceResponse.Move;

/// Makes the [BalancePlan] for each step of a rebalance. Planning many partitions takes seconds, so
/// their last plan is followed for as long as only its own moves have changed the cluster.
/// Thread-safe.
public final class Planner {

    private static final int PLANNED_ANEW = 256; // up to so many partitions, in each step

    private volatile Optional<Made> last = Optional.empty(); // written by any thread

    private record Made(List<Node> nodes, List<PartitionLoad> partitions, BalancePlan plan) {

        // Empty if the plan has no moves left, or no longer suits the cluster.
        Optional<BalancePlan> rest(List<Node> nodesNow, List<PartitionLoad> now) {
            if (!withoutDisks(nodes).equals(withoutDisks(nodesNow))
                    || partitions.size() != now.size()) {
                return Optional.empty();
            }
            List<Move> moves = new ArrayList<>();
            for (int i = 0; i < now.size(); i++) {
                PartitionLoad partition = now.get(i);
                if (!isOnItsWay(partitions.get(i), partition)) {
                    return Optional.empty();
                }
                List<String> planned = plan.replicas(partition.name());
                if (!planned.containsAll(partition.replicas())) {
                    moves.addAll(
                            BalancePlan.moves(
                                    partition,
                                    nodesNow,
                                    planned.stream().map(name -> find(nodesNow, name)).toList()));
                }
            }
            return Optional.of(
                            new BalancePlan(
                                    plan.replicas(),
                                    moves,
                                    plan.lackingRoom(),
                                    plan.lackingZones()))
                    .filter(_ ->
                            !moves.isEmpty()
                                    && nodesNow.stream().allMatch(node -> fit(moves, node)));
        }

        private boolean isOnItsWay(PartitionLoad was, PartitionLoad now) {
            List<String> planned = plan.replicas(was.name());
            return now.name().equals(was.name())
                    && now.replicas().size() == planned.size()
                    && now.replicas().stream()
                            .allMatch(node ->
                                    planned.contains(node) || was.replicas().contains(node));
        }
    }

    BalancePlan plan(List<Node> nodes, List<PartitionLoad> partitions) {
        return last.flatMap(made -> made.rest(nodes, partitions))
                .orElseGet(() -> anew(nodes, partitions));
    }

    private BalancePlan anew(List<Node> nodes, List<PartitionLoad> partitions) {
        BalancePlan plan = BalancePlan.of(nodes, partitions);
        boolean isKept = partitions.size() > PLANNED_ANEW && !plan.moves().isEmpty();
        last = isKept ? Optional.of(new Made(nodes, partitions, plan)) : Optional.empty();
        return plan;
    }

    private static List<Node> withoutDisks(List<Node> nodes) {
        return nodes.stream()
                .map(node -> new Node(node.name(), node.zone(), node.limit(), 0, node.isBarred()))
                .toList();
    }

    private static Node find(List<Node> nodes, String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findAny().orElseThrow();
    }

    private static boolean fit(List<Move> moves, Node node) {
        long bytes =
                moves.stream()
                        .filter(move -> move.getTo().equals(node.name()))
                        .mapToLong(move -> move.getBytes() + DiskRoom.EMPTY_REPLICA_BYTES)
                        .sum();
        return bytes <= Math.max(0, node.spareBytes());
    }
}
