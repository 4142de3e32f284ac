package proglog.loadbalance;

import java.util.concurrent.atomic.AtomicLong;

/// How much of the log this client has seen, through whichever of its parts: what it has seen it
/// can read, although the next server may be behind. Thread-safe.
final class SeenOffsets {

    private final AtomicLong next;
    private final boolean areAllReadable;

    SeenOffsets() {
        this(new AtomicLong(), true);
    }

    private SeenOffsets(AtomicLong next, boolean areAllReadable) {
        this.next = next;
        this.areAllReadable = areAllReadable;
    }

    /// The same offsets for a reader of committed records, whose log may end before them: a record
    /// that this client has appended may come after an open transaction.
    SeenOffsets ofCommitted() {
        return new SeenOffsets(next, false);
    }

    /// An offset that the end of the readable records has reached.
    long readableEnd() {
        return areAllReadable ? next.get() : 0;
    }

    /// One above the highest offset seen.
    long next() {
        return next.get();
    }

    /// The client has seen that the log has all offsets below `offset`.
    void add(long offset) {
        if (offset > next.get()) {
            next.accumulateAndGet(offset, Math::max);
        }
    }
}
