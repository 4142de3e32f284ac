package proglog.torture;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// How long one recovery took, from the moment at which its last fault was healed. Immutable.
///
/// @param after the faults, in words
/// @param appendsMillis until every partition had acknowledged an append
/// @param readyMillis until every node was ready
record RecoveryTimes(String after, long appendsMillis, long readyMillis) {

    static final String APPENDS = "every partition takes appends after a fault";
    static final String READY = "every node is ready after a fault";

    /// The limits of `goal` that this recovery has exceeded.
    List<Violation> violations(RecoveryGoal goal) {
        return Stream.concat(
                        late(APPENDS, appendsMillis, goal.appends()),
                        late(READY, readyMillis, goal.ready()))
                .toList();
    }

    private Stream<Violation> late(String promise, long millis, Optional<Duration> limit) {
        return limit.filter(most -> millis > most.toMillis()).stream()
                .map(most ->
                        "%s ms after %s, and the limit is %s s"
                                .formatted(millis, after, most.toSeconds()))
                .map(evidence -> new Violation(promise, evidence));
    }
}
