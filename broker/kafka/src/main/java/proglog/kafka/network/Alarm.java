package proglog.kafka.network;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import proglog.Deadline;

/// Ends the waits of one thread in time, with few timers. Only that thread calls it.
///
/// A virtual thread that parks for a time wakes the JDK's timer thread. Most fetches end long
/// before their deadline, so an alarm stays set, and the next waits use it.
final class Alarm {

    // The timer refers to the connection, which should not outlive its socket for long.
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Runnable wake;
    private CompletableFuture<?> timer = CompletableFuture.completedFuture(true);
    private long dueNanos; // of the timer

    /// @param wake unparks the thread
    Alarm(Runnable wake) {
        this.wake = wake;
    }

    /// Parks until `deadline` at the latest. It may return earlier for no reason.
    void park(Deadline deadline) {
        long nanos = Math.min(deadline.remainingNanos(), MAX_NANOS);
        long wanted = System.nanoTime() + nanos;
        if (timer.isDone() || wanted - dueNanos < 0) {
            dueNanos = wanted;
            timer =
                    new CompletableFuture<Boolean>()
                            .completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS);
            var _ = timer.thenRun(wake);
        }
        LockSupport.park();
    }
}
