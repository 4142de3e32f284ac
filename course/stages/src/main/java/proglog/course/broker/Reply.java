package proglog.course.broker;

import org.jspecify.annotations.Nullable;

/// How a [Network#call] has ended.
public sealed interface Reply {

    /// The request is committed, and the machine has returned `response`.
    record Applied(@Nullable Object response) implements Reply {}

    /// The node has a replica of the log, and does not lead it.
    record NotLeader() implements Reply {}

    /// The node has no replica of the log.
    record NotHere() implements Reply {}

    /// Nothing has come back in time. The request may have been applied, or may be later.
    record Silence() implements Reply {}
}
