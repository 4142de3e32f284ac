package proglog.consensus;

import java.time.Duration;

/// How slowly another node has responded lately. Thread-safe.
///
/// A call that times out is made again, and its connection may be replaced. For a node that is only
/// overloaded, that is more load. Such a node responds later and later, while one that has died or
/// is cut off was quick until then. So calls wait longer only for the first kind. A single pause
/// does not count: a second call, made after the first has ended, must be slow too.
final class ResponseTimes {

    private static final int MARGIN = 4;
    private static final long MAX_PATIENCE_NANOS = Duration.ofSeconds(10).toNanos();
    private static final double HALF_LIFE_NANOS = Duration.ofSeconds(10).toNanos();

    private record Response(long tookNanos, long atNanos) {}

    private volatile Response slowest = new Response(0, System.nanoTime()); // written under this
    private Response previous = slowest; // guarded by this

    synchronized void add(long tookNanos, long nowNanos) {
        if (nowNanos - tookNanos - previous.atNanos() < 0) {
            return;
        }
        long both =
                Math.min(Math.min(tookNanos, previous.tookNanos()), MAX_PATIENCE_NANOS / MARGIN);
        previous = new Response(tookNanos, nowNanos);
        if (both > faded(nowNanos)) {
            slowest = new Response(both, nowNanos);
        }
    }

    /// How long a call should wait at least.
    long patienceNanos(long nowNanos) {
        return MARGIN * faded(nowNanos);
    }

    private long faded(long nowNanos) {
        Response last = slowest;
        return (long)
                (last.tookNanos() / (1 + Math.max(0, nowNanos - last.atNanos()) / HALF_LIFE_NANOS));
    }
}
