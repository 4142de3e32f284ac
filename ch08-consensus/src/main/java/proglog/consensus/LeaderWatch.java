package proglog.consensus;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import proglog.Deadline;

/// Lets threads wait for a change of leader before they retry. Thread-safe.
public final class LeaderWatch {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private long changes; // guarded by lock
    private boolean closed; // guarded by lock

    /// Wakes the waiting threads: the leadership has changed.
    public void change() {
        lock.lock();
        try {
            changes++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// The number of changes so far.
    public long changes() {
        lock.lock();
        try {
            return changes;
        } finally {
            lock.unlock();
        }
    }

    /// Ends all waiting, and all retries.
    public void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Waits until there have been more than `seen` changes, `condition` holds, or no retry may
    /// follow.
    public void awaitChangeOr(BooleanSupplier condition, long seen, Deadline deadline) {
        boolean waits = true;
        while (waits && changes() == seen && !condition.getAsBoolean()) {
            waits = canTryAgain(seen, deadline);
        }
    }

    /// Waits until there have been more than `seen` changes, but only briefly: a retry may also
    /// succeed without one. Returns whether the caller may retry; an interrupted thread may not.
    public boolean canTryAgain(long seen, Deadline deadline) {
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            long nanos = Math.min(PAUSE_NANOS, deadline.remainingNanos());
            while (changes == seen && !closed && nanos > 0) {
                nanos = changed.awaitNanos(nanos);
            }
            return !closed && !deadline.hasPassed();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }
}
