package proglog.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Waits for a condition by polling.
public final class Await {

    /// The default time limit.
    public static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

    private Await() {}

    /// What to wait for.
    @FunctionalInterface
    public interface Condition {

        /// Whether it holds. An exception means not yet, except a [ServerEndedException].
        boolean holds() throws Exception;
    }

    /// Polls every 2 ms until `condition` holds, for a minute at most.
    public static void until(String what, Condition condition)
            throws IOException, InterruptedException {
        until(what, TIMEOUT, condition);
    }

    /// The same with another time limit.
    public static void until(String what, Duration timeout, Condition condition)
            throws IOException, InterruptedException {
        until(what, timeout, POLL_INTERVAL, condition);
    }

    /// The same with a longer interval, so that polling does not slow down the system.
    public static void until(
            String what, Duration timeout, Duration pollInterval, Condition condition)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        @Nullable Exception last = null;
        do {
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (InterruptedException | ServerEndedException atOnce) {
                throw atOnce;
            } catch (Exception notYet) {
                last = notYet;
            }
            LockSupport.parkNanos(pollInterval.toNanos());
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        } while (System.nanoTime() - end < 0);
        throw new IOException(
                "waited %s s in vain for: %s%s"
                        .formatted(
                                timeout.toSeconds(), what, last == null ? "" : " (" + last + ")"),
                last);
    }
}
