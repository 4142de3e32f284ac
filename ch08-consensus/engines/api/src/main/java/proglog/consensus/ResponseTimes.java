package proglog.consensus;

import java.time.Duration;

/// How slowly another node has responded lately. Thread-safe.
///
/// A call that times out is made again, and its connection may be replaced. For a node that is only
/// overloaded, that is more load. Such a node responds later and later, while one that has died or
/// is cut off was quick until then. So calls wait longer only for the first kind.
final class ResponseTimes {

    private static final int MARGIN = 4;
    private static final long MAX_PATIENCE_NANOS = Duration.ofSeconds(10).toNanos();
    private static final double HALF_LIFE_NANOS = Duration.ofSeconds(10).toNanos();

    private record Slowest(long tookNanos, long atNanos) {}

    private volatile Slowest slowest = new Slowest(0, System.nanoTime()); // a race may lose one

    void add(long tookNanos, long nowNanos) {
        long took = Math.min(tookNanos, MAX_PATIENCE_NANOS / MARGIN);
        if (took > faded(nowNanos)) {
            slowest = new Slowest(took, nowNanos);
        }
    }

    /// How long a call should wait at least.
    long patienceNanos(long nowNanos) {
        return MARGIN * faded(nowNanos);
    }

    private long faded(long nowNanos) {
        Slowest last = slowest;
        return (long)
                (last.tookNanos() / (1 + Math.max(0, nowNanos - last.atNanos()) / HALF_LIFE_NANOS));
    }
}
