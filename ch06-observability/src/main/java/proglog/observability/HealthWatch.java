package proglog.observability;

import java.time.Duration;
import proglog.background.BackgroundThread;

/// Runs the checks of a [Health] periodically, so that its listeners learn of each change.
/// Thread-safe.
public final class HealthWatch implements AutoCloseable {

    private final BackgroundThread thread;

    private HealthWatch(BackgroundThread thread) {
        this.thread = thread;
    }

    /// Checks whether `health` is ready, now and then with a pause of `period` after each check.
    public static HealthWatch start(Health health, Duration period) {
        return start(health, period, period);
    }

    /// The same with a pause of `whenReady` after a check that found it ready.
    public static HealthWatch start(Health health, Duration period, Duration whenReady) {
        return new HealthWatch(
                BackgroundThread.start("health-watch", () -> watch(health, period, whenReady)));
    }

    private static void watch(Health health, Duration period, Duration whenReady)
            throws InterruptedException {
        while (!Thread.currentThread().isInterrupted()) {
            boolean isReady = health.ready().holds();
            Thread.sleep(isReady ? whenReady : period);
        }
    }

    /// Stops checking. Closing again does nothing.
    @Override
    public void close() {
        thread.close();
    }
}
