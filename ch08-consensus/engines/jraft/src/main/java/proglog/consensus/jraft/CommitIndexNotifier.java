package proglog.consensus.jraft;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/// Sends the commit index to followers when no further entry will carry it. For many threads.
///
/// JRaft would send it with the next heartbeat, by default up to 160 ms later. Until then, a
/// follower's readers do not see the record.
final class CommitIndexNotifier implements AutoCloseable {

    // An entry that follows within this time carries the index at less cost.
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    // Under load, to check often costs more than to be late after the last entry.
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

    private final BooleanSupplier isQuiet;
    private final Runnable send;
    private final LongConsumer pause;
    private final AtomicLong commits = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private volatile boolean isAwake; // written under lock
    private volatile boolean isClosed; // written under lock

    private CommitIndexNotifier(BooleanSupplier isQuiet, Runnable send, LongConsumer pause) {
        this.isQuiet = isQuiet;
        this.send = send;
        this.pause = pause;
    }

    /// @param isQuiet whether no command is in flight
    /// @param send sends the commit index to the followers
    static CommitIndexNotifier start(BooleanSupplier isQuiet, Runnable send) {
        return start(isQuiet, send, LockSupport::parkNanos);
    }

    /// @param pause waits for a number of nanoseconds
    static CommitIndexNotifier start(BooleanSupplier isQuiet, Runnable send, LongConsumer pause) {
        CommitIndexNotifier notifier = new CommitIndexNotifier(isQuiet, send, pause);
        Thread.ofVirtual().name("raft-commit-index").start(notifier::run);
        return notifier;
    }

    /// The commit index has grown.
    void committed() {
        commits.incrementAndGet();
        if (!isAwake) { // an awake thread checks by itself: under load, entries cause no wake-ups
            signal();
        }
    }

    private void signal() {
        lock.lock();
        try {
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        long sent = 0;
        while (awaitMoreThan(sent)) {
            sent = awaitQuiet();
            if (!isClosed) {
                send.run();
            }
        }
    }

    // Waits until nothing was committed for a while, and no command is in flight. Returns the
    // number of commits.
    private long awaitQuiet() {
        long nanos = PAUSE_NANOS;
        long seen;
        do {
            seen = commits.get();
            pause.accept(nanos);
            nanos = Math.min(2 * nanos, MAX_PAUSE_NANOS);
        } while (!isClosed && (seen != commits.get() || !isQuiet.getAsBoolean()));
        return seen;
    }

    private boolean awaitMoreThan(long sent) {
        lock.lock();
        try {
            isAwake = false; // before the count is read: `committed` increases it, then reads this
            while (commits.get() == sent && !isClosed) {
                changed.awaitUninterruptibly();
            }
            isAwake = true;
            return !isClosed;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }
}
