package proglog.consensus.jraft;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// One thread for the timed tasks of all Raft groups in this process. A task must not wait. For
/// many threads.
///
/// A virtual thread that sleeps wakes two threads each time, and this wakes one.
final class SharedTimer {

    private static final ScheduledThreadPoolExecutor THREAD = start();

    private SharedTimer() {}

    private static ScheduledThreadPoolExecutor start() {
        var timer =
                new ScheduledThreadPoolExecutor(
                        1, Thread.ofPlatform().daemon().name("raft-timer").factory());
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    static void after(Runnable task, long nanos) {
        var _ = THREAD.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    /// Runs `task` until the result is cancelled. Tasks of one period run at the same moments, so
    /// that they share a wake-up.
    static Future<?> every(Duration period, Runnable task) {
        long nanos = period.toNanos();
        return THREAD.scheduleAtFixedRate(
                task, nanos - Math.floorMod(System.nanoTime(), nanos), nanos, TimeUnit.NANOSECONDS);
    }
}
