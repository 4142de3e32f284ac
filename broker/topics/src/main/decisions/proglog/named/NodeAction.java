package proglog.named;

import java.time.Duration;
import java.util.Optional;
import proglog.named.v1.LogState;

/// What a [NodeCore] tells its driver to do. Only a [Step] may wait. Immutable.
sealed interface NodeAction
        permits Step,
                NodeAction.Observe,
                NodeAction.Quiesce,
                NodeAction.Wake,
                NodeAction.Publish,
                NodeAction.Warn,
                NodeAction.Report,
                NodeAction.Poll,
                NodeAction.Announce {

    /// The event that the core needs if this action throws. The next poll makes up for a poll or an
    /// announcement, and no decision depends on the server log.
    default Optional<NodeEvent> failed(String reason) {
        return switch (this) {
            case Step step -> Optional.of(new NodeEvent.Ended(step, new Step.Failed(reason)));
            case Observe(var partition) -> failed(partition.getId(), reason);
            case Quiesce(long id, _) -> failed(id, reason);
            case Wake(long id) -> failed(id, reason);
            case Publish(long id, _) -> failed(id, reason);
            case Warn _, Report _, Poll _, Announce _ -> Optional.empty();
        };
    }

    private static Optional<NodeEvent> failed(long id, String reason) {
        return Optional.of(new NodeEvent.ActionFailed(id, reason));
    }

    /// Applies the settings of `partition` to its open replica, and responds with its [RaftView].
    record Observe(LogState partition) implements NodeAction {}

    /// Stops Raft's timers if it has seen no entry and no election for `idle`, and responds.
    record Quiesce(long id, Duration idle) implements NodeAction {}

    /// Restarts Raft's timers.
    record Wake(long id) implements NodeAction {}

    /// Shows `standing` to other threads and in the node's report; nothing if it is empty.
    record Publish(long id, Optional<Standing> standing) implements NodeAction {}

    /// Writes to the server log that the replica has a new `problem`.
    record Warn(long id, String problem) implements NodeAction {}

    /// Writes to the server log that the core itself has thrown `bug`.
    record Report(Throwable bug) implements NodeAction {}

    /// Asks each node for its report, unless that node has not responded to the last request.
    record Poll() implements NodeAction {}

    /// Makes the nodes that are up, and this one, ask for this node's report now.
    record Announce() implements NodeAction {}
}
