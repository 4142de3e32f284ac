package proglog;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// The offset that the next record will get. Readers wait here for new records. Thread-safe.
public final class HighWaterMark {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition moved = lock.newCondition();
    private volatile long next; // written under lock, read without it
    private volatile boolean closed; // written under lock, read without it

    /// A mark at `next`.
    public HighWaterMark(long next) {
        this.next = next;
    }

    /// The offset that the next record will get. All records below it can be read.
    public long next() {
        return next;
    }

    /// Whether the log is closed.
    public boolean isClosed() {
        return closed;
    }

    /// Moves the mark, and wakes the waiting threads. The mark moves backwards only when a log
    /// deletes its last records.
    public void moveTo(long offset) {
        lock.lock();
        try {
            next = offset;
            moved.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Closes the mark. All threads that wait, now or later, get a [LogUnavailableException].
    public void close() {
        lock.lock();
        try {
            closed = true;
            moved.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Waits until `offset` can be read.
    public void awaitReadable(long offset) throws InterruptedException {
        awaitReadable(offset, Deadline.never());
    }

    /// Waits until `offset` can be read. Throws a [LogUnavailableException] if `deadline` passes
    /// first.
    public void awaitReadable(long offset, Deadline deadline) throws InterruptedException {
        if (offset < next && !closed) {
            return; // the common case needs no lock
        }
        lock.lockInterruptibly();
        try {
            while (!closed && offset >= next) {
                long nanos = deadline.remainingNanos();
                if (nanos <= 0) {
                    throw new LogUnavailableException(
                            "offset %s was not appended before the deadline; the next is %s"
                                    .formatted(offset, next));
                }
                moved.await(nanos, TimeUnit.NANOSECONDS);
            }
            if (closed) {
                throw LogUnavailableException.closed();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Waits until a log without replicas can serve a read with this consistency.
    public void await(Consistency consistency, Deadline deadline) {
        switch (consistency) {
            case Consistency.Local() -> {}
            case Consistency.Linearizable() -> {}
            case Consistency.AtLeast(long offset) -> {
                try {
                    awaitReadable(offset, deadline);
                } catch (InterruptedException interrupt) {
                    Thread.currentThread().interrupt();
                    throw new LogUnavailableException(
                            "interrupted while waiting for offset " + offset);
                }
            }
        }
    }
}
