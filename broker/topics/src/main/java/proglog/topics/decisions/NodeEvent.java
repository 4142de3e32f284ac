package proglog.topics.decisions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.SharedIds;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;

/// What a node's driver tells its [NodeCore]. An `id` is that of a partition. Immutable.
public sealed interface NodeEvent {

    /// Time has passed.
    ///
    /// @param members the voters of the default log
    /// @param isIdle whether the node has no use for the other nodes' reports
    /// @param mustRegister whether the registry lacks something that this node may store
    record Tick(
            List<ClusterNode> members, boolean leadsCluster, boolean isIdle, boolean mustRegister)
            implements NodeEvent {}

    /// The node's catalogue has changed. This comes before the end of a step that has changed it.
    record CatalogueChanged(CatalogueState catalogue, SharedIds shared) implements NodeEvent {}

    /// A node, which may be this one, has responded to a poll of its report, or is down.
    ///
    /// @param report with all replicas, and no older than `polledNanos`; empty if the node is down
    /// @param groups the Raft groups whose replicas differ from the report before
    record Reported(String node, Optional<NodeReport> report, Set<String> groups, long polledNanos)
            implements NodeEvent {}

    /// The Raft member of an open replica has another leader, or has woken.
    record RaftChanged(long id) implements NodeEvent {}

    /// The Raft member of an open replica is out of service.
    record RaftFailed(long id, String reason) implements NodeEvent {}

    /// An action for the replica has thrown, and may have had a part of its effect. A [Step] ends
    /// with a result instead.
    record ActionFailed(long id, String reason) implements NodeEvent {}

    /// The response to [NodeAction.Observe].
    record Observed(long id, RaftView view) implements NodeEvent {}

    /// The response to [NodeAction.Quiesce].
    ///
    /// @param alarm when time alone makes retention or compaction due
    record Quiesced(long id, boolean isQuiescent, Optional<Duration> alarm) implements NodeEvent {}

    /// A client waits for the partition.
    record Asked(long id, Urgency urgency) implements NodeEvent {}

    /// Each step ends once, however late.
    record Ended(Step step, Step.Result result) implements NodeEvent {}

    /// The disk has started or stopped rejecting appends, or rejects them for a new reason.
    record DiskChanged(boolean isFull) implements NodeEvent {}

    /// While the node opened many replicas, it has measured whether requests wait for a CPU.
    record CpuProbed(boolean isLate) implements NodeEvent {}

    /// While `isPaused` is true, no step touches a replica's files.
    record FilesPaused(boolean isPaused) implements NodeEvent {}

    /// The node is about to stop, and gives up its leaderships.
    record Stopping() implements NodeEvent {}
}
