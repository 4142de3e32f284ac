package proglog.loadbalance;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;

/// Runs the code of a producer's caller, in order and on a thread that does nothing else: callbacks
/// of futures, and the listener. Thread-safe.
///
/// A callback may wait, even for a result that comes after its own. Then a new thread overtakes it
/// and runs the rest: at once if the callback waits for this library, otherwise after a second.
final class CallbackRunner {

    private static final ThreadLocal<Worker> CURRENT = new ThreadLocal<>();
    private static final Duration TICK = Duration.ofMillis(50);
    private static final int PATIENCE_TICKS = 20;

    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<Job> jobs =
            new ArrayDeque<>(); // guarded by lock; the first is running
    private final Set<Thread> overtaken = ConcurrentHashMap.newKeySet(); // still in their callbacks
    private volatile @Nullable Worker worker; // written under lock; null while there is no job
    private boolean isWatched; // guarded by lock

    /// Steps that are run by their numbers, from 0 on. The thread that overtakes a step runs it
    /// again, which must be harmless: completing a future again runs only its other callbacks.
    record Job(int steps, IntConsumer step) {

        /// One step, which runs `action` the first time only.
        static Job once(Runnable action) {
            AtomicBoolean hasBegun = new AtomicBoolean();
            return new Job(
                    1,
                    step -> {
                        if (!hasBegun.getAndSet(true)) {
                            action.run();
                        }
                    });
        }
    }

    /// Whether this thread runs callbacks, of whichever producer.
    static boolean isInCallback() {
        return CURRENT.get() != null;
    }

    /// This thread is about to wait. If it runs callbacks, another one overtakes it.
    static void beforeWaiting() {
        Worker current = CURRENT.get();
        if (current != null) {
            current.beOvertaken();
        }
    }

    /// Runs `more` after the earlier jobs. Never blocks.
    void add(Job... more) {
        lock.lock();
        try {
            jobs.addAll(List.of(more));
            if (worker == null) {
                start(0);
            }
            if (!isWatched) {
                isWatched = true;
                Thread.ofVirtual().name("callback-watch").start(this::watch);
            }
        } finally {
            lock.unlock();
        }
    }

    private void start(int step) {
        Worker next = new Worker(step);
        worker = next;
        next.thread.start();
    }

    /// Waits for the callbacks that were overtaken, until `deadline` at the latest.
    void awaitOvertaken(Deadline deadline) throws InterruptedException {
        for (Thread thread : List.copyOf(overtaken)) {
            var unused = thread.join(Duration.ofNanos(deadline.remainingNanos()));
        }
    }

    // The watching thread. It counts ticks, so that a pause of the whole process is only one. While
    // one callback hangs the next ones probably do so, too, and get no patience.
    private void watch() {
        long seen = -1;
        int ticks = 0;
        Worker before = null;
        for (Worker now = afterTick(); now != null; now = afterTick()) {
            long progress = now.progress;
            ticks = now.equals(before) && progress == seen ? ticks + 1 : 0;
            if (ticks >= (overtaken.isEmpty() ? PATIENCE_TICKS : 1)) {
                now.beOvertaken();
            }
            before = now;
            seen = progress;
        }
    }

    private @Nullable Worker afterTick() {
        LockSupport.parkNanos(TICK.toNanos());
        lock.lock();
        try {
            isWatched = worker != null;
            return worker;
        } finally {
            lock.unlock();
        }
    }

    /// A thread that runs the jobs until there is none, or until it is overtaken.
    private final class Worker {

        private final Thread thread = Thread.ofVirtual().name("callbacks").unstarted(this::run);

        // The jobs that its thread has finished, in the upper half, and the step of the current
        // one.
        private volatile long progress;

        Worker(int step) {
            this.progress = step;
        }

        private void run() {
            CURRENT.set(this);
            try {
                Job job = next(false);
                while (job != null) {
                    runSteps(job);
                    job = next(true);
                }
            } finally {
                beOvertaken(); // if a step has thrown
                overtaken.remove(thread);
            }
        }

        private void runSteps(Job job) {
            for (long at = progress; (int) at < job.steps() && equals(worker); progress = ++at) {
                job.step().accept((int) at);
                var unused = Thread.interrupted(); // an interrupt is for one callback
            }
        }

        private @Nullable Job next(boolean hasFinishedOne) {
            lock.lock();
            try {
                if (!equals(worker)) {
                    return null;
                }
                if (hasFinishedOne) {
                    jobs.removeFirst();
                    progress = ((progress >> Integer.SIZE) + 1) << Integer.SIZE;
                }
                if (jobs.isEmpty()) {
                    worker = null;
                }
                return jobs.peekFirst();
            } finally {
                lock.unlock();
            }
        }

        void beOvertaken() {
            lock.lock();
            try {
                if (equals(worker)) {
                    overtaken.add(thread);
                    start((int) progress);
                }
            } finally {
                lock.unlock();
            }
        }
    }
}
