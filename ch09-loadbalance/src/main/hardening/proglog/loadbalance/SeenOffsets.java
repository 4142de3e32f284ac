package proglog.loadbalance;

import java.util.concurrent.atomic.AtomicLong;

/// How much of the log this client has seen, through whichever of its parts: what it has seen it
/// can read, although the next server may be behind. Thread-safe.
final class SeenOffsets {

    /// Stays at 0.
    static final SeenOffsets IGNORED = new SeenOffsets();

    private final AtomicLong next = new AtomicLong();

    /// One above the highest offset seen.
    long next() {
        return next.get();
    }

    /// The client has seen that the log has all offsets below `offset`.
    void add(long offset) {
        if (offset > next.get() && this != IGNORED) {
            next.accumulateAndGet(offset, Math::max);
        }
    }
}
