package proglog.topics.placement;

import java.util.Optional;
import java.util.function.Function;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;

/// Tells whether a replica fits on a node's disk. Only detailed reports have sizes; the others say
/// whether a disk is full.
///
/// @param reports by the name of the node; empty for a node that does not respond
public record DiskRoom(Function<String, Optional<NodeReport>> reports) {

    /// What a replica without records takes.
    static final long EMPTY_REPLICA_BYTES = 64L << 10;

    /// Whether `node` has room for `partition`, beside the `arriving` bytes that it still copies.
    boolean fits(String node, PartitionEntry partition, long arriving) {
        NodeReport said = reports.apply(node).orElse(NodeReport.getDefaultInstance());
        if (!said.hasSpareBytes()) {
            return !said.hasRoomBytes() || said.getRoomBytes() >= EMPTY_REPLICA_BYTES;
        }
        return arriving + lack(node, partition) <= said.getSpareBytes();
    }

    /// How many more bytes `node` needs for a complete replica of `partition`.
    long lack(String node, PartitionEntry partition) {
        ReplicaSet replicas = new ReplicaSet(partition, reports);
        long bytes =
                partition.getReplicasList().stream()
                        .mapToLong(replica -> replicas.report(replica.getNode()).getBytes())
                        .max()
                        .orElse(0);
        return EMPTY_REPLICA_BYTES + Math.max(0, bytes - replicas.report(node).getBytes());
    }
}
