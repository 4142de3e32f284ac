package proglog.console;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import proglog.Bytes;

/// Hands the newest state to all connected viewers. Thread-safe.
///
/// A slow viewer skips states, so it costs no memory.
final class StateBroadcaster {

    private final int max;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private Bytes newest = Bytes.EMPTY; // guarded by lock, like the fields below
    private long number; // of the newest state, from 1
    private int viewers;
    private boolean isWokenUp;
    private boolean isClosed;

    /// A published state.
    ///
    /// @param number increases with each state
    /// @param state as it is sent
    record Update(long number, Bytes state) {}

    /// @param max the most viewers at a time
    StateBroadcaster(int max) {
        this.max = max;
    }

    /// Adds a viewer, unless there are too many.
    boolean addViewer() {
        lock.lock();
        try {
            if (viewers == max || isClosed) {
                return false;
            }
            viewers++;
            isWokenUp = true; // the newest state may be stale
            changed.signalAll();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /// Removes a viewer.
    void removeViewer() {
        lock.lock();
        try {
            viewers--;
        } finally {
            lock.unlock();
        }
    }

    /// The number of the newest state.
    long number() {
        lock.lock();
        try {
            return number;
        } finally {
            lock.unlock();
        }
    }

    /// Publishes `state` to all viewers.
    void publish(Bytes state) {
        lock.lock();
        try {
            newest = state;
            number++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Waits for a state newer than number `seen`. Throws [InterruptedException] after [#close].
    Update awaitNewer(long seen) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (number <= seen) {
                if (isClosed) {
                    throw new InterruptedException("the console is closed");
                }
                changed.await();
            }
            return new Update(number, newest);
        } finally {
            lock.unlock();
        }
    }

    /// Wakes the poller, so that the next state is read at once.
    void wakeUp() {
        lock.lock();
        try {
            isWokenUp = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Waits until the next poll is due: there is a viewer, and either `millis` have passed or
    /// [#wakeUp] was called.
    void awaitPollDue(long millis) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = TimeUnit.MILLISECONDS.toNanos(millis);
            while (viewers == 0 || (!isWokenUp && left > 0)) {
                if (viewers == 0) {
                    changed.await();
                } else {
                    left = changed.awaitNanos(left);
                }
            }
            isWokenUp = false;
        } finally {
            lock.unlock();
        }
    }

    /// Wakes all waiting viewers; they get no further states.
    void close() {
        lock.lock();
        try {
            isClosed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
