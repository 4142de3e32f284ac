package proglog.loadbalance;

import java.time.Duration;
import java.util.random.RandomGenerator;

/// Pauses between attempts that double with each failure, up to a limit. They vary by chance, so
/// that clients do not all come back at the same moment. Not thread-safe.
final class Backoff {

    private static final Duration FIRST = Duration.ofMillis(50);
    private static final double SPREAD = 0.2;
    private static final int MAX_DOUBLINGS = 5;

    private final RandomGenerator random;
    private long nanos = FIRST.toNanos(); // of the next pause

    Backoff(RandomGenerator random) {
        this.random = random;
    }

    /// The next pause: `max`, and a fifth more, at most.
    long nextNanos(Duration max) {
        long next = Math.min(nanos, max.toNanos());
        nanos = 2 * next;
        return (long) (next * (1 + SPREAD * (2 * random.nextDouble() - 1)));
    }

    /// An attempt has succeeded: the next pause is short again.
    void reset() {
        nanos = FIRST.toNanos();
    }

    /// `first`, doubled for each of `failures`, five times at most.
    static Duration doubled(Duration first, int failures) {
        return first.multipliedBy(1L << Math.min(failures, MAX_DOUBLINGS));
    }
}
