package proglog.cli.remote;

import java.io.PrintWriter;
import java.util.List;
import proglog.cli.terminal.PartitionTables;
import proglog.cli.terminal.Table;
import proglog.topics.v1.RebalanceResponse;
import proglog.topics.v1.RebalanceResponse.Move;
import proglog.topics.v1.RebalanceResponse.Node;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Shows the plan of a rebalance as tables or as JSON. Immutable.
record RebalancePlan(RebalanceResponse plan) {

    void print(PrintWriter out) {
        Table nodes = new Table("node", "zone", "replicas", "leaders", "size");
        for (Node node : plan.getNodesList()) {
            nodes.add(
                    List.of(
                            node.getName(),
                            node.getZone().isEmpty() ? "-" : node.getZone(),
                            change(node.getReplicas(), node.getPlannedReplicas()),
                            change(node.getLeaders(), node.getPlannedLeaders()),
                            change(
                                    PartitionTables.size(node.getBytes()),
                                    PartitionTables.size(node.getPlannedBytes()))));
        }
        nodes.print(out);
        if (plan.getMovesCount() > 0) {
            Table moves = new Table("partition", "from", "to", "size");
            for (Move move : plan.getMovesList()) {
                moves.add(
                        List.of(
                                move.getLog(),
                                move.getFrom(),
                                move.getTo(),
                                PartitionTables.size(move.getBytes())));
            }
            out.println();
            moves.print(out);
        }
        out.println();
        out.println(remainder());
        out.flush();
    }

    private static String change(Object before, Object after) {
        return before.equals(after) ? before.toString() : before + " -> " + after;
    }

    String remainder() {
        return "replicas to move: %s (%s); moving: %s; leaders to change: %s"
                .formatted(
                        plan.getMovesCount(),
                        PartitionTables.size(
                                plan.getMovesList().stream().mapToLong(Move::getBytes).sum()),
                        plan.getMovingCount(),
                        plan.getLeaderChanges());
    }

    /// The number of steps that remain.
    long left() {
        return 2L * plan.getMovesCount() + plan.getMovingCount() + plan.getLeaderChanges();
    }

    /// The names of the nodes that the plan empties.
    List<String> draining() {
        return plan.getNodesList().stream().filter(Node::getIsDraining).map(Node::getName).toList();
    }

    ObjectNode json(String cluster) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("cluster", cluster);
        ArrayNode nodes = json.putArray("nodes");
        for (Node node : plan.getNodesList()) {
            ObjectNode one =
                    nodes.addObject()
                            .put("node", node.getName())
                            .put("zone", node.getZone().isEmpty() ? null : node.getZone())
                            .put("replicas", node.getReplicas())
                            .put("plannedReplicas", node.getPlannedReplicas())
                            .put("leaders", node.getLeaders())
                            .put("plannedLeaders", node.getPlannedLeaders())
                            .put("bytes", node.getBytes())
                            .put("plannedBytes", node.getPlannedBytes())
                            .put("draining", node.getIsDraining());
            List.copyOf(node.getDifferencesList()).forEach(one.putArray("differences")::add);
        }
        add(plan.getMovesList(), json.putArray("moves"));
        List.copyOf(plan.getMovingList()).forEach(json.putArray("moving")::add);
        return json.put("leaderChanges", plan.getLeaderChanges());
    }

    static void add(List<Move> moves, ArrayNode json) {
        for (Move move : moves) {
            json.addObject()
                    .put("partition", move.getLog())
                    .put("from", move.getFrom())
                    .put("to", move.getTo())
                    .put("bytes", move.getBytes());
        }
    }
}
