package proglog.loadbalance;

import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.ProducerSequence;
import proglog.Producers;

/// Gives sequence numbers to batches that several threads append at the same time. The cluster
/// remembers a limited number of batches, so the newest waits while the oldest unfinished one is
/// too far behind. Thread-safe.
final class Sequences {

    /// How far the newest number may be ahead of the oldest unfinished one.
    private static final int WINDOW = Producers.BATCHES / 2;

    private final LongSupplier producerIds;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition moved = lock.newCondition();
    private final TreeSet<Long> open = new TreeSet<>(); // unfinished numbers; guarded by lock
    private long producerId; // guarded by lock
    private long last; // guarded by lock

    /// @param producerIds gives an id by which the cluster is to know the producer
    Sequences(LongSupplier producerIds) {
        this.producerIds = producerIds;
        this.producerId = producerIds.getAsLong();
    }

    /// Takes the next number; blocks while the oldest unfinished one is too far behind.
    ProducerSequence take(Deadline deadline) {
        lock.lock();
        try {
            awaitRoom(deadline);
            if (open.isEmpty() && last > 0) {
                // A cluster that has evicted this producer sees by a number above BATCHES that it
                // knew it.
                last = Math.max(last, Producers.BATCHES);
            }
            open.add(++last);
            return new ProducerSequence(producerId, last);
        } finally {
            lock.unlock();
        }
    }

    private void awaitRoom(Deadline deadline) {
        try {
            while (!open.isEmpty() && last + 1 - open.first() >= WINDOW) {
                if (deadline.hasPassed()) {
                    throw new LogUnavailableException("too many appends are waiting");
                }
                var unused = moved.awaitNanos(deadline.remainingNanos());
            }
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted before the append began", interrupt);
        }
    }

    /// The batch with this number has its result.
    void done(ProducerSequence sequence) {
        lock.lock();
        try {
            if (sequence.producer() == producerId) {
                open.remove(sequence.sequence());
                moved.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /// The cluster has evicted the producer of `sequence`. Later batches get a new producer id.
    void forgotten(ProducerSequence sequence) {
        lock.lock();
        try {
            if (sequence.producer() == producerId) {
                producerId = producerIds.getAsLong();
                last = 0;
                open.clear();
                moved.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }
}
