package proglog.loadbalance;

import java.time.Duration;
import proglog.LogRecord;

/// Hears what the producers and consumers of a [Proglog] do, for metrics. Thread-safe.
///
/// Its methods should be quick: they hold up the results and records behind them. What they throw
/// is logged, and changes nothing else.
public interface ClientListener {

    /// The log has appended `records` of a producer together, `time` after it got the first one.
    default void appended(int records, Duration time) {}

    /// A batch of `records` records has failed; [Producer] says what `failure` means.
    default void failed(int records, RuntimeException failure) {}

    /// A consumer has returned `record`.
    default void consumed(LogRecord record) {}
}
