package proglog.named;

import java.util.List;
import java.util.Optional;
import proglog.named.v1.CancelResponse;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;
import proglog.named.v1.RebalanceResponse.Move;

/// Undoes the moves of a rebalance. A move goes on if its new replica is a voter already, or if its
/// old replica is not in sync: undoing it would leave the partition with fewer good replicas.
final class Cancellation {

    private Cancellation() {}

    /// The catalogue of `first` without the moves that can be undone.
    static CatalogueState undone(Placement first) {
        Placement placement = first;
        for (LogState partition : first.all().getLogsMap().values()) {
            List<String> inSync = new ReplicaSet(partition, first.reports()).inSync();
            Optional<Move> move = move(partition).filter(one -> inSync.contains(one.getFrom()));
            if (move.isPresent()) {
                String from = move.get().getFrom();
                LogState back = placement.moved(partition, move.get().getTo(), from);
                placement =
                        placement.with(
                                Assignments.with(back, from, CopyState.Builder::clearAwaitsSync));
            }
        }
        return placement.all();
    }

    // The move of a rebalance whose new replica is not a voter yet, if it is the only one. Only an
    // explicit assignment stores original nodes.
    private static Optional<Move> move(LogState partition) {
        List<String> from =
                partition.getCopiesList().stream()
                        .filter(replica -> replica.getIsLeaving() && replica.getAwaitsSync())
                        .filter(replica -> replica.getOriginalNodesCount() == 0)
                        .map(CopyState::getNode)
                        .toList();
        List<CopyState> joining =
                Assignments.staying(partition).stream()
                        .filter(replica -> !Assignments.votes(replica))
                        .toList();
        return from.size() == 1 && joining.size() == 1
                ? Optional.of(
                        Move.newBuilder()
                                .setLog(partition.getName())
                                .setFrom(from.getFirst())
                                .setTo(joining.getFirst().getNode())
                                .build())
                : Optional.empty();
    }

    /// Which moves of `before` are undone in `after`, and which partitions go on moving.
    static CancelResponse.Builder describe(
            CatalogueState before, CatalogueState after, Descriptions reports) {
        CancelResponse.Builder response = CancelResponse.newBuilder();
        for (String name :
                after.getLogsMap().keySet().stream().sorted(PartitionNames.ORDER).toList()) {
            LogState now = after.getLogsOrThrow(name);
            List<String> staying = Assignments.stayingNodes(now);
            Optional<Move> undone =
                    move(before.getLogsOrDefault(name, now))
                            .filter(move -> staying.contains(move.getFrom()));
            if (undone.isPresent()) {
                response.addUndone(undone.get().toBuilder().setBytes(reports.of(now).getBytes()));
            } else if (now.getCopiesList().stream()
                    .anyMatch(replica -> replica.getIsLeaving() && Assignments.votes(replica))) {
                response.addMoving(name);
            }
        }
        return response;
    }
}
