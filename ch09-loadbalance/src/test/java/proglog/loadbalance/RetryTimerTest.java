package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.SynchronizationContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// At most one attempt is scheduled.
final class RetryTimerTest {
    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final List<String> attempts = new ArrayList<>();
    private final RetryTimer retries =
            new RetryTimer(new SynchronizationContext((_, _) -> {}), timer, new Random(7));

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void runsOnlyTheLastAttemptEarlyAndOnlyOnce() {
        timer.setRemoveOnCancelPolicy(true);
        retries.schedule(() -> attempts.add("first"), HOUR_NANOS);
        retries.schedule(() -> attempts.add("second"), HOUR_NANOS);
        assertThat(timer.getQueue()).hasSize(1);

        retries.runNow();
        retries.runNow();

        assertThat(attempts).containsExactly("second");
        assertThat(timer.getQueue()).isEmpty();
    }
}
