package proglog.consensus.jraft.threads;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import proglog.background.BackgroundFailures;

/// One thread for the timed tasks of all Raft groups in this process. A task must not wait.
/// Thread-safe.
///
/// A virtual thread that sleeps wakes two threads each time, and this wakes one.
public final class SharedTimer {

    private static final ScheduledThreadPoolExecutor THREAD = start();

    private static final Map<Duration, Set<Runnable>> PERIODIC = new ConcurrentHashMap<>();

    private SharedTimer() {}

    private static ScheduledThreadPoolExecutor start() {
        var timer =
                new ScheduledThreadPoolExecutor(
                        1, Thread.ofPlatform().daemon().name("raft-timer").factory());
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    public static void after(Runnable task, long nanos) {
        var _ = THREAD.schedule(() -> run(task), nanos, TimeUnit.NANOSECONDS);
    }

    /// Runs `task` until the result is run. Tasks of one period share a wake-up.
    public static Runnable every(Duration period, Runnable task) {
        Set<Runnable> tasks = PERIODIC.computeIfAbsent(period, SharedTimer::repeat);
        tasks.add(task);
        return () -> tasks.remove(task);
    }

    /// The same for a task that may wait. It runs on `pool`, unless it still runs.
    public static Runnable every(Duration period, Executor pool, Runnable task) {
        Mailbox runs = new Mailbox(pool);
        return every(
                period,
                () -> {
                    if (runs.size() == 0) {
                        runs.execute(task);
                    }
                });
    }

    private static Set<Runnable> repeat(Duration period) {
        Set<Runnable> tasks = ConcurrentHashMap.newKeySet();
        var _ =
                THREAD.scheduleWithFixedDelay(
                        () -> tasks.forEach(SharedTimer::run),
                        period.toNanos(),
                        period.toNanos(),
                        TimeUnit.NANOSECONDS);
        return tasks;
    }

    private static void run(Runnable task) {
        BackgroundFailures.attempt("raft-timer", task);
    }
}
