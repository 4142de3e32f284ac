package proglog.consensus.jraft.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;

/// Sends the commit index to followers when no further entry will carry it. Thread-safe.
///
/// JRaft would send it with the next heartbeat, by default up to 160 ms later. Until then, a
/// follower's readers do not see the record.
public final class CommitIndexNotifier implements AutoCloseable {

    // An entry that follows within this time carries the index at less cost.
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    // Under load, to check often costs more than to be late after the last entry.
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

    private final BooleanSupplier isQuiet;
    private final Runnable send;
    private final ObjLongConsumer<Runnable> timer;
    private final AtomicLong commits = new AtomicLong();
    private final AtomicBoolean isWatching = new AtomicBoolean();
    private volatile boolean isClosed; // set once, by close

    /// @param isQuiet whether no command is in flight
    /// @param send sends the commit index to the followers, without waiting
    /// @param timer runs a task after a number of nanoseconds
    public CommitIndexNotifier(
            BooleanSupplier isQuiet, Runnable send, ObjLongConsumer<Runnable> timer) {
        this.isQuiet = isQuiet;
        this.send = send;
        this.timer = timer;
    }

    /// A timer for the notifiers of many groups. It runs their tasks together, so that they share a
    /// wake-up and a message. The more groups were busy in a round, the later the next round comes.
    static final class Rounds implements ObjLongConsumer<Runnable> {

        private static final int MAX_PAUSES = 5;

        private final ObjLongConsumer<Runnable> timer;
        private final List<Runnable> tasks = new ArrayList<>(); // guarded by this
        private long pauseNanos; // the same

        Rounds(ObjLongConsumer<Runnable> timer) {
            this.timer = timer;
        }

        @Override
        public synchronized void accept(Runnable task, long nanos) {
            tasks.add(task);
            if (tasks.size() == 1) {
                timer.accept(() -> take().forEach(Runnable::run), Math.max(nanos, pauseNanos));
            }
        }

        private synchronized List<Runnable> take() {
            List<Runnable> due = List.copyOf(tasks);
            tasks.clear();
            pauseNanos = MAX_PAUSE_NANOS * Math.min(due.size() - 1, MAX_PAUSES);
            return due;
        }
    }

    /// The commit index has grown.
    public void committed() {
        commits.incrementAndGet();
        watch();
    }

    private void watch() {
        if (isWatching.compareAndSet(false, true)) { // so under load, entries cause no wake-ups
            lookAfter(PAUSE_NANOS);
        }
    }

    private void lookAfter(long nanos) {
        long seen = commits.get();
        timer.accept(() -> look(seen, nanos), nanos);
    }

    private void look(long seen, long paused) {
        if (isClosed) {
            return;
        }
        if (seen != commits.get() || !isQuiet.getAsBoolean()) {
            lookAfter(Math.min(2 * paused, MAX_PAUSE_NANOS));
            return;
        }
        send.run();
        isWatching.set(
                false); // before the count is read: `committed` increases it, then reads this
        if (seen != commits.get()) {
            watch();
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
