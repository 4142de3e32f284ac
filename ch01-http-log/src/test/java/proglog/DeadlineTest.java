package proglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class DeadlineTest {

    @Test
    void hasPassedWhenThereWasNoTime() {
        assertThat(Deadline.after(Duration.ZERO).hasPassed()).isTrue();
        assertThat(Deadline.after(Duration.ofSeconds(-1)).hasPassed()).isTrue();
    }

    @Test
    void hasNotPassedWhileThereIsTime() {
        Deadline deadline = Deadline.after(Duration.ofHours(1));

        assertThat(deadline.hasPassed()).isFalse();
        assertThat(deadline.remainingNanos())
                .isBetween(Duration.ofMinutes(59).toNanos(), Duration.ofHours(1).toNanos());
    }

    @Test
    void passesByItself() {
        Deadline deadline = Deadline.after(Duration.ofMillis(1));

        Background.until(deadline::hasPassed);
    }

    @Test
    void mayNeverPass() {
        assertThat(Deadline.never().hasPassed()).isFalse();
        assertThat(Deadline.never().remainingNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void pollsUntilAConditionHolds() {
        AtomicInteger checks = new AtomicInteger();

        assertThat(Deadline.never().poll(Duration.ZERO, () -> checks.incrementAndGet() == 3))
                .isTrue();
        assertThat(checks).hasValue(3);
    }

    @Test
    void pollsOnceMoreWhenItHasPassed() {
        Deadline passed = Deadline.after(Duration.ZERO);
        AtomicInteger checks = new AtomicInteger();

        assertThat(passed.poll(Duration.ofDays(1), () -> checks.incrementAndGet() == 2)).isTrue();
        assertThat(passed.poll(Duration.ofDays(1), () -> false)).isFalse();
    }

    @Test
    void anInterruptEndsAPauseAndIsKept() {
        Thread.currentThread().interrupt();

        boolean again = Deadline.never().pause(Duration.ofDays(1));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(again).isFalse();
    }

    @Test
    void canBeBroughtForwardButNotPutOff() {
        Deadline inAnHour = Deadline.after(Duration.ofHours(1));

        assertThat(inAnHour.atMost(Duration.ofDays(1))).isSameAs(inAnHour);
        assertThat(inAnHour.atMost(Duration.ZERO).hasPassed()).isTrue();
    }

    @Test
    void countsPartsOfASecond() {
        long begin = System.nanoTime();
        long remaining = Deadline.after(Duration.ofMillis(1500)).remainingNanos();
        long elapsed = System.nanoTime() - begin;

        assertThat(remaining).isBetween(1_500_000_000 - elapsed, 1_500_000_000L);
    }

    @Test
    void doesNotOverflow() {
        assertThat(Deadline.after(Duration.ofSeconds(Long.MAX_VALUE)).hasPassed()).isFalse();
        assertThat(Deadline.after(Duration.ofSeconds(Long.MIN_VALUE)).hasPassed()).isTrue();
    }

    @Test
    void passesOnTheResultOrTheFailureOfAChange() {
        RuntimeException refusal = LogUnavailableException.closed();

        assertThat(Deadline.never().await(CompletableFuture.completedFuture("done")))
                .isEqualTo("done");
        assertThatThrownBy(() -> Deadline.never().await(CompletableFuture.failedFuture(refusal)))
                .isSameAs(refusal);
    }

    @Test
    void leavesTheOutcomeUnknownWhenItStopsWaiting() {
        CompletableFuture<String> change = new CompletableFuture<>();

        assertThatThrownBy(() -> Deadline.after(Duration.ZERO).await(change))
                .isInstanceOf(OutcomeUnknownException.class);
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Deadline.never().await(change))
                .isInstanceOf(OutcomeUnknownException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(change).isNotDone();
    }
}
