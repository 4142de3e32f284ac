package proglog.topics.placement;

import java.util.List;
import java.util.Optional;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.Descriptions;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.CancelResponse;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.RebalanceResponse.Move;
import proglog.topics.v1.ReplicaEntry;

/// Undoes the moves of a rebalance. A move goes on if its new replica is a voter already, or if its
/// old replica is not in sync: undoing it would leave the partition with fewer good replicas.
public final class Cancellation {

    private Cancellation() {}

    /// The catalogue of `first` without the moves that can be undone.
    public static CatalogueState undone(Placement first) {
        Placement placement = first;
        for (PartitionEntry partition : first.all().getPartitionsMap().values()) {
            List<String> inSync = new ReplicaSet(partition, first.reports()).inSync();
            Optional<Move> move = move(partition).filter(one -> inSync.contains(one.getFrom()));
            if (move.isPresent()) {
                String from = move.get().getFrom();
                PartitionEntry back = placement.moved(partition, move.get().getTo(), from);
                placement =
                        placement.with(
                                Assignments.with(
                                        back, from, ReplicaEntry.Builder::clearAwaitsSync));
            }
        }
        return placement.all();
    }

    // The move of a rebalance whose new replica is not a voter yet, if it is the only one. Only an
    // explicit assignment stores original nodes.
    private static Optional<Move> move(PartitionEntry partition) {
        List<String> from =
                partition.getReplicasList().stream()
                        .filter(replica -> replica.getIsLeaving() && replica.getAwaitsSync())
                        .filter(replica -> replica.getOriginalNodesCount() == 0)
                        .map(ReplicaEntry::getNode)
                        .toList();
        List<ReplicaEntry> joining =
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
    public static CancelResponse.Builder describe(
            CatalogueState before, CatalogueState after, Descriptions reports) {
        CancelResponse.Builder response = CancelResponse.newBuilder();
        for (String name :
                after.getPartitionsMap().keySet().stream().sorted(PartitionNames.ORDER).toList()) {
            PartitionEntry now = after.getPartitionsOrThrow(name);
            List<String> staying = Assignments.stayingNodes(now);
            Optional<Move> undone =
                    move(before.getPartitionsOrDefault(name, now))
                            .filter(move -> staying.contains(move.getFrom()));
            if (undone.isPresent()) {
                response.addUndone(undone.get().toBuilder().setBytes(reports.of(now).getBytes()));
            } else if (now.getReplicasList().stream()
                    .anyMatch(replica -> replica.getIsLeaving() && Assignments.votes(replica))) {
                response.addMoving(name);
            }
        }
        return response;
    }
}
