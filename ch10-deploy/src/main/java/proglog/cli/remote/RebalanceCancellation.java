package proglog.cli.remote;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import proglog.Deadline;
import proglog.OutcomeUnknownException;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.Logs;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.v1.CancelResponse;
import proglog.topics.v1.RebalanceResponse.Move;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// What `rebalance --cancel` has done. Immutable.
record RebalanceCancellation(CancelResponse done) {

    private static final Duration PERIOD = Duration.ofMillis(200);

    /// Waits until the new replicas of the undone moves are gone.
    void await(Logs logs, Duration timeout) {
        Deadline deadline = Deadline.after(timeout);
        while (done.getUndoneCount() > 0
                && logs.list().getLogsList().stream().anyMatch(this::hasWithdrawnReplica)) {
            WaitNotice.waitFor("the deletion of the new replicas");
            if (!deadline.pause(PERIOD)) {
                throw new OutcomeUnknownException(
                        "the rebalance is cancelled, but not all new replicas are deleted yet;"
                                + " ./proglog log list shows them");
            }
        }
    }

    private boolean hasWithdrawnReplica(LogInfo partition) {
        return done.getUndoneList().stream()
                .filter(move -> move.getLog().equals(partition.getName()))
                .anyMatch(move ->
                        partition.getCopiesList().stream()
                                .filter(replica -> replica.getNode().equals(move.getTo()))
                                .anyMatch(one -> one.getRole() == CopyInfo.Role.ROLE_LEAVING));
    }

    List<String> lines(String cluster) {
        List<String> lines = new ArrayList<>();
        for (Move move : done.getUndoneList()) {
            lines.add(
                    "%s stays on %s, and does not move to %s"
                            .formatted(move.getLog(), move.getFrom(), move.getTo()));
        }
        List.copyOf(done.getMovingList())
                .forEach(partition -> lines.add(partition + " goes on moving"));
        List.copyOf(done.getDrainedList())
                .forEach(node -> lines.add(node + " is no longer draining"));
        lines.add(
                lines.isEmpty()
                        ? "no replica is moving and no node is draining in " + cluster
                        : "cancelled the rebalance of " + cluster);
        return lines;
    }

    ObjectNode json(String cluster) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("cluster", cluster);
        RebalancePlan.add(done.getUndoneList(), json.putArray("undone"));
        List.copyOf(done.getMovingList()).forEach(json.putArray("moving")::add);
        List.copyOf(done.getDrainedList()).forEach(json.putArray("noLongerDraining")::add);
        return json;
    }
}
