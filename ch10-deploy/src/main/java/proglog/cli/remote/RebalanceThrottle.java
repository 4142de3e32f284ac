package proglog.cli.remote;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Paces the moves of a rebalance: each delays the next one by its size divided by the rate. Time
/// without a move earns no credit. Not thread-safe.
final class RebalanceThrottle {

    private final long bytesPerSecond;
    private final LongSupplier nanoTime;
    private long began;
    private Duration delay = Duration.ZERO;

    RebalanceThrottle(long bytesPerSecond, LongSupplier nanoTime) {
        this.bytesPerSecond = bytesPerSecond;
        this.nanoTime = nanoTime;
        this.began = nanoTime.getAsLong();
    }

    /// Notes that a move of `bytes` has just begun.
    void charge(long bytes) {
        began = nanoTime.getAsLong();
        delay = Duration.ofSeconds(bytes).dividedBy(bytesPerSecond);
    }

    /// Whether the next move has to wait.
    boolean isDelaying() {
        return Duration.ofNanos(nanoTime.getAsLong() - began).compareTo(delay) < 0;
    }
}
