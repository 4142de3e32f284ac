package proglog.torture.transactions;

import java.time.Duration;
import java.util.List;
import proglog.torture.progress.Patience;

/// What the transactions need from the run around them. For many threads. Times are nanoseconds
/// since the start of the run.
public interface Harness {

    /// A period. Immutable.
    record Period(long start, long end) {

        /// Its longest part that lies within one of `others`.
        Duration longestWithin(List<Period> others) {
            return Duration.ofNanos(
                    others.stream()
                            .mapToLong(it -> Math.min(end, it.end()) - Math.max(start, it.start()))
                            .reduce(0, Math::max));
        }
    }

    /// The current time.
    long now();

    /// The patience for a recovery.
    Patience patience();

    /// Whether the faults are over, so that the clients should finish.
    boolean isOver();

    /// The periods until now in which every partition and the coordinator were able to work, in
    /// granted time.
    List<Period> workingPeriods();

    /// Writes a line to the run's history.
    void note(String event);

    /// Adds one to a figure of the report.
    void count(String figure);

    /// Sets a figure of the report to `value`, unless the figure is higher.
    void raise(String figure, long value);

    /// Makes the run fail.
    void violated(String promise, String evidence);
}
