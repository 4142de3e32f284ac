package proglog.consensus.jraft.threads;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import proglog.background.BackgroundFailures;

/// A pool for short tasks that wakes as few threads as it can. Thread-safe.
///
/// Tasks begin in order. While one thread keeps up, it runs them all, so a task that another task
/// adds costs no wake-up. A task may block all the same, as JRaft's do on a lock or a disk: after
/// the pool's patience its thread counts no more, and other threads take over the queue.
public final class Workers implements Executor {

    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long BEHIND_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private record Queued(Runnable task, long sinceNanos) {}

    private final ThreadFactory threads;
    private final int parallelism;
    private final long patienceNanos;
    private final boolean isEager;

    // These four are guarded by this.
    private final ArrayDeque<Queued> queue = new ArrayDeque<>();
    private final ArrayDeque<Worker> awake = new ArrayDeque<>();
    private final ArrayDeque<Worker> idle = new ArrayDeque<>();
    private boolean isWatched;

    /// @param parallelism how many threads work on a queue that has fallen behind
    /// @param patience after which a task counts as blocked
    public Workers(String name, int parallelism, Duration patience) {
        this(named(name), parallelism, patience);
    }

    Workers(ThreadFactory threads, int parallelism, Duration patience) {
        this(threads, parallelism, patience, false);
    }

    private Workers(ThreadFactory threads, int parallelism, Duration patience, boolean isEager) {
        this.isEager = isEager;
        this.threads = threads;
        this.parallelism = parallelism;
        this.patienceNanos = patience.toNanos();
    }

    /// A pool for tasks that always wait a little. Up to `parallelism` of them begin at once.
    static Workers eager(String name, int parallelism, Duration patience) {
        return new Workers(named(name), parallelism, patience, true);
    }

    private static ThreadFactory named(String name) {
        return Thread.ofPlatform().daemon().name(name + "-", 0).factory();
    }

    @Override
    public void execute(Runnable task) {
        long now = System.nanoTime();
        Worker woken = null;
        synchronized (this) {
            queue.add(new Queued(task, now));
            if (needsHelp(now)) {
                woken = recruit();
            }
            if (!isWatched && (woken == null || queue.size() > 1)) {
                watch();
            }
        }
        if (woken != null) {
            woken.wake();
        }
    }

    /// Whether a new task would have to wake a thread.
    public synchronized boolean isIdle() {
        return awake.isEmpty();
    }

    /// Whether a task with further work should go on with it. As a new task, that work would pass
    /// no other task, and only wake another thread.
    public synchronized boolean mayGoOn() {
        return isEager && queue.isEmpty();
    }

    private boolean needsHelp(long now) {
        boolean isBehind = now - queue.element().sinceNanos() > BEHIND_NANOS;
        int wanted = isEager || isBehind ? parallelism : 1;
        for (Worker worker : awake) {
            if (!worker.isBlocked(now) && --wanted == 0) {
                return false;
            }
        }
        return true;
    }

    private Worker recruit() {
        Worker worker = idle.poll();
        if (worker == null) {
            worker = new Worker();
        }
        worker.isIdle = false;
        awake.push(worker);
        return worker;
    }

    private void watch() {
        isWatched = true;
        SharedTimer.after(this::look, 2 * patienceNanos);
    }

    private void look() {
        helpers().forEach(Worker::wake);
    }

    // The threads double while all are blocked, for hundreds of groups may wait for one disk.
    private synchronized List<Worker> helpers() {
        isWatched = false;
        if (queue.isEmpty()) {
            return List.of();
        }
        watch();
        long now = System.nanoTime();
        if (!needsHelp(now)) {
            return List.of();
        }
        boolean areBlocked = awake.stream().allMatch(worker -> worker.isBlocked(now));
        int wanted = areBlocked ? Math.clamp(awake.size(), 1, queue.size()) : 1;
        return Stream.generate(this::recruit).limit(wanted).toList();
    }

    private final class Worker {

        private final Thread thread = threads.newThread(this::work);
        private volatile boolean isIdle; // written under the pool's lock
        private boolean hasTask; // guarded by the pool's lock
        private long sinceNanos; // when it took the task, or became idle; the same

        // Without the pool's lock. To start a thread waits until the scheduler has run it, and on
        // busy CPUs every group would wait for the lock so long.
        void wake() {
            if (thread.getState() == Thread.State.NEW) {
                start();
            } else {
                LockSupport.unpark(thread);
            }
        }

        private void start() {
            try {
                thread.start();
            } catch (OutOfMemoryError noThread) { // the pool must not count on it
                synchronized (Workers.this) {
                    awake.remove(this);
                }
                throw noThread;
            }
        }

        boolean isBlocked(long now) {
            return hasTask && now - sinceNanos > patienceNanos;
        }

        private void work() {
            do {
                while (runNext()) {
                    var _ = Thread.interrupted(); // it was meant for that task
                }
            } while (awaitWork());
        }

        private boolean runNext() {
            Queued next;
            synchronized (Workers.this) {
                next = queue.poll();
                hasTask = next != null;
                sinceNanos = System.nanoTime();
                if (next == null) {
                    isIdle = true;
                    awake.remove(this);
                    idle.push(this);
                    return false;
                }
            }
            BackgroundFailures.attempt(Thread.currentThread().getName(), next.task());
            return true;
        }

        // Returns false if the thread is not needed any more.
        private boolean awaitWork() {
            while (isIdle && System.nanoTime() - sinceNanos < IDLE_NANOS) {
                LockSupport.parkNanos(IDLE_NANOS);
            }
            synchronized (Workers.this) {
                return !isIdle || !idle.remove(this);
            }
        }
    }
}
