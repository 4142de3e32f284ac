package proglog.background;

import java.time.Duration;

/// Failures of one task that follow each other without a long gap. Tasks do not report their
/// successes, so only such a gap ends a series. Immutable.
///
/// @param firstNanos when the series began, by [System#nanoTime] like the others
/// @param warningNanos when the next warning is due
/// @param endNanos when the series ends, unless the task fails again
record FailureSeries(long firstNanos, long warningNanos, long endNanos) {

    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final Duration GAP = Duration.ofSeconds(40); // an attempt may wait for 30 s

    /// The series that a failure at `nanos` begins.
    static FailureSeries from(long nanos) {
        return new FailureSeries(nanos, nanos + MINUTE, nanos);
    }

    /// The series after a failure at `nanos`, of a task that now waits for `pause`.
    FailureSeries failed(long nanos, Duration pause) {
        FailureSeries series = nanos - endNanos > 0 ? from(nanos) : this;
        return new FailureSeries(
                series.firstNanos,
                isDue(nanos) ? nanos + MINUTE : series.warningNanos,
                nanos + pause.plus(GAP).toNanos());
    }

    /// Whether a failure at `nanos` deserves a warning: once in each minute that the series lasts.
    boolean isDue(long nanos) {
        return nanos - endNanos <= 0 && nanos - warningNanos >= 0;
    }
}
