package proglog.topics;

import java.nio.file.Path;
import java.util.Optional;
import proglog.topics.decisions.Urgency;
import proglog.topics.partition.Partition;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaReport;

/// The replicas on this node, to which Produce appends and from which Fetch reads. Thread-safe.
public final class LocalReplicas {

    private final Routes routes;

    LocalReplicas(Routes routes) {
        this.routes = routes;
    }

    /// The replica of `partition` on this node, if that replica is the leader.
    public Optional<Partition> led(PartitionEntry partition) {
        return routes.leading(partition).map(Replica::partition);
    }

    /// This node's replica of `partition` if it leads. Waits briefly for one that has just been
    /// elected.
    public Optional<Partition> awaitLed(PartitionEntry partition) {
        return open(partition).filter(Partition::awaitLeadership);
    }

    /// Notes that a producer has records for `partition`. If the partition has no leader, it then
    /// recovers before those that are only listed in metadata.
    public void expectAppend(PartitionEntry partition) {
        var _ = routes.leaderForClient(partition, Urgency.IN_USE);
    }

    /// This node's replica of `partition` if it is open. A follower's state may be stale.
    public Optional<Partition> open(PartitionEntry partition) {
        return routes.reconciler().open(partition).map(Replica::partition);
    }

    /// The size and the offsets of this node's replica of `partition`, if that replica is open.
    public Optional<ReplicaReport> replica(PartitionEntry partition) {
        return routes.reconciler().open(partition).map(replica -> replica.report(true));
    }

    /// The node's data directory.
    public Path directory() {
        return routes.node().data().toAbsolutePath().normalize();
    }

    /// Shares `maxBytes` of memory for idempotent producers among the topics, and as much again for
    /// transactions.
    public ReplicaRoom room(long maxBytes) {
        return new ReplicaRoom(routes, maxBytes);
    }
}
