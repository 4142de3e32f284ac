package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Deadline;

/// Whether a thread may retry.
final class LeaderWatchTest {

    private static final Deadline LATER = Deadline.after(Duration.ofMinutes(10));
    private static final Deadline NOW = Deadline.after(Duration.ZERO);

    private final LeaderWatch watch = new LeaderWatch();

    @Test
    void waitsForAConditionOnlyUntilTheLeaderChanges() {
        LeaderWatch changing = new LeaderWatch();
        AtomicInteger asked = new AtomicInteger();

        changing.awaitChangeOr(() -> asked.incrementAndGet() == 2, 0, Deadline.never());
        changing.change();
        changing.awaitChangeOr(() -> asked.incrementAndGet() < 0, 0, Deadline.never());

        assertThat(asked).hasValue(2);
    }

    @Test
    void countsTheChanges() {
        watch.change();
        watch.change();

        assertThat(watch.changes()).isEqualTo(2);
    }

    @Test
    void aChangeAllowsARetry() {
        watch.change();

        assertThat(watch.canTryAgain(0, LATER)).isTrue();
    }

    @Test
    void aShortPauseAllowsARetry() {
        assertThat(watch.canTryAgain(0, LATER)).isTrue();
    }

    @Test
    void thereIsNoRetryAfterTheDeadline() {
        watch.change();

        assertThat(watch.canTryAgain(0, NOW)).isFalse();
    }

    @Test
    void thereIsNoRetryAfterClosing() {
        watch.close();

        assertThat(watch.canTryAgain(0, LATER)).isFalse();
    }

    @Test
    void thereIsNoRetryForAnInterruptedThread() throws InterruptedException {
        try (var asks =
                Background.start(() -> {
                    Thread.currentThread().interrupt();
                    boolean canTryAgain = watch.canTryAgain(0, LATER);
                    return !canTryAgain && Thread.interrupted();
                })) {
            assertThat(asks.result()).isTrue();
        }
    }

    @Test
    void aWaitingThreadEndsWhenAnotherThreadClosesTheWatch() throws InterruptedException {
        watch.change();
        assertThat(watch.canTryAgain(0, LATER)).isTrue();
        long seen = watch.changes();
        CountDownLatch asked = new CountDownLatch(1);
        BooleanSupplier never =
                () -> {
                    asked.countDown();
                    return false;
                };

        try (var waits =
                Background.start(() -> {
                    watch.awaitChangeOr(never, seen, LATER);
                    return watch.canTryAgain(seen, LATER);
                })) {
            asked.await();
            watch.close();

            assertThat(waits.result()).isFalse();
        }
    }
}
