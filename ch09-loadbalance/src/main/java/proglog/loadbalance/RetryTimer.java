package proglog.loadbalance;

import io.grpc.SynchronizationContext;
import io.grpc.SynchronizationContext.ScheduledHandle;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// Schedules the next attempt after one that failed, with the pauses of [Backoff]. For the
/// synchronization context in which it runs the attempts.
final class RetryTimer {

    private final SynchronizationContext context;
    private final ScheduledExecutorService timer;
    private final Backoff backoff;
    private Runnable attempt = () -> {};
    private Optional<ScheduledHandle> handle = Optional.empty(); // of the scheduled attempt

    RetryTimer(
            SynchronizationContext context,
            ScheduledExecutorService timer,
            RandomGenerator random) {
        this.context = context;
        this.timer = timer;
        this.backoff = new Backoff(random);
    }

    /// Runs `attempt` after a pause, which is longer after each failure, up to about `maxPause`.
    void retry(Runnable attempt, Duration maxPause) {
        schedule(attempt, backoff.nextNanos(maxPause));
    }

    /// Runs `attempt` after `nanos`, instead of the one that is scheduled.
    void schedule(Runnable attempt, long nanos) {
        cancel();
        this.attempt = attempt;
        handle = Optional.of(context.schedule(this::run, nanos, TimeUnit.NANOSECONDS, timer));
    }

    private void run() {
        handle = Optional.empty();
        attempt.run();
    }

    /// Runs the scheduled attempt now, if there is one.
    void runNow() {
        if (handle.isPresent()) {
            cancel();
            attempt.run();
        }
    }

    /// An attempt has succeeded: the next pause is short again.
    void reset() {
        backoff.reset();
    }

    void cancel() {
        handle.ifPresent(ScheduledHandle::cancel);
        handle = Optional.empty();
    }
}
