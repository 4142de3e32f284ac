package proglog.course.broker;

import org.jspecify.annotations.Nullable;

/// The state of one replica of a log. The host makes it when the log's first request is committed.
/// Not thread-safe.
public interface Machine {

    /// Carries out a committed request, and returns the response: the same on every replica.
    ///
    /// @param now the tick at which the leader has proposed the request; it never falls
    @Nullable Object apply(Object request, long now);

    /// A program that runs while this replica leads, with a network and an id of its own. It may
    /// read the machine's fields, which [#apply] changes whenever the program waits.
    default void lead(Network network) {}
}
