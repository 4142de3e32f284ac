package proglog.consensus;

import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import proglog.HighWaterMark;

/// The offset up to which this node's records can be read: they are applied, and on its own disk.
/// Thread-safe.
///
/// A record may be applied before it is stored here, if a majority without this node commits it.
public final class ReadableOffsets {

    private final HighWaterMark mark = new HighWaterMark(0);
    private final LongSupplier stored;
    private final ReentrantLock lock = new ReentrantLock();
    // Guarded by lock; the lowest offset comes first.
    private final Queue<Waiting> waiting =
            new PriorityQueue<>(Comparator.comparingLong(Waiting::nextOffset));
    private volatile long applied; // written by the thread that applies

    private record Waiting(long nextOffset, Runnable action) {}

    /// @param stored the offset of the first record that is not on this node's disk
    public ReadableOffsets(LongSupplier stored) {
        this.stored = stored;
    }

    public HighWaterMark mark() {
        return mark;
    }

    /// Reports that everything below `nextOffset` has been applied.
    public void applied(long nextOffset) {
        applied = nextOffset;
        move();
    }

    /// Advances the high-water mark. Call this when more records are on disk.
    ///
    /// Two threads may call this at once. The later one sees the other's write, so no advance is
    /// lost. The mark never decreases, because Raft truncates only entries that were not applied.
    public void move() {
        // Order matters: an entry that is truncated between the two reads was not applied.
        long agreed = applied;
        long next = Math.min(agreed, stored.getAsLong());
        if (next > mark.next()) {
            lock.lock();
            try {
                mark.moveTo(Math.max(next, mark.next())); // another thread may have been faster
            } finally {
                lock.unlock();
            }
        }
        run(mark.next());
    }

    /// Runs `action` when everything below `nextOffset` can be read, or when this is closed.
    public void whenReadable(long nextOffset, Runnable action) {
        if (!isDone(nextOffset)) {
            lock.lock();
            try {
                if (!isDone(nextOffset)) {
                    waiting.add(new Waiting(nextOffset, action));
                    return;
                }
            } finally {
                lock.unlock();
            }
        }
        action.run();
    }

    private boolean isDone(long nextOffset) {
        return nextOffset <= mark.next() || mark.isClosed();
    }

    /// Runs all waiting actions.
    public void release() {
        run(Long.MAX_VALUE);
    }

    /// Runs all waiting actions, and later ones at once.
    public void close() {
        lock.lock();
        try {
            mark.close();
        } finally {
            lock.unlock();
        }
        release();
    }

    // Runs outside the lock, because an action may call back.
    private void run(long next) {
        for (Optional<Waiting> one = poll(next); one.isPresent(); one = poll(next)) {
            one.get().action().run();
        }
    }

    private Optional<Waiting> poll(long next) {
        lock.lock();
        try {
            Waiting first = waiting.peek();
            if (first == null || first.nextOffset() > next) {
                return Optional.empty();
            }
            waiting.remove();
            return Optional.of(first);
        } finally {
            lock.unlock();
        }
    }
}
