package proglog.topics.decisions;

import java.time.Duration;
import java.util.Optional;
import proglog.topics.v1.PartitionEntry;

/// What a [NodeCore] tells its driver to do. Only a [Step] may block. Immutable.
public sealed interface NodeAction
        permits Step,
                NodeAction.Observe,
                NodeAction.Quiesce,
                NodeAction.Wake,
                NodeAction.Publish,
                NodeAction.Warn,
                NodeAction.LogBug,
                NodeAction.PollReports,
                NodeAction.Announce {

    /// The event that the core needs if this action throws. The next poll of the reports makes up
    /// for a failed one or for an announcement, and no decision depends on the server log.
    default Optional<NodeEvent> failed(String reason) {
        return switch (this) {
            case Step step -> Optional.of(new NodeEvent.Ended(step, new Step.Failed(reason)));
            case Observe(var partition) -> failed(partition.getId(), reason);
            case Quiesce(long id, _) -> failed(id, reason);
            case Wake(long id) -> failed(id, reason);
            case Publish(long id, _) -> failed(id, reason);
            case Warn _, LogBug _, PollReports _, Announce _ -> Optional.empty();
        };
    }

    private static Optional<NodeEvent> failed(long id, String reason) {
        return Optional.of(new NodeEvent.ActionFailed(id, reason));
    }

    /// Polls the open replica of `partition`: applies the settings, and responds with a [RaftView].
    record Observe(PartitionEntry partition) implements NodeAction {}

    /// Stops Raft's timers if it has seen no entry and no election for `idle`, and responds.
    record Quiesce(long id, Duration idle) implements NodeAction {}

    /// Restarts Raft's timers.
    record Wake(long id) implements NodeAction {}

    /// Publishes `status` to other threads and in the node's report; an empty one removes the
    /// replica.
    record Publish(long id, Optional<ReplicaStatus> status) implements NodeAction {}

    /// Writes to the server log that the replica has a new `problem`.
    record Warn(long id, String problem) implements NodeAction {}

    /// Writes to the server log that the core itself has thrown `bug`.
    record LogBug(Throwable bug) implements NodeAction {}

    /// Asks each node for its report, unless that node has not responded to the last request.
    record PollReports() implements NodeAction {}

    /// Makes the nodes that are up, and this one, ask for this node's report now.
    record Announce() implements NodeAction {}
}
