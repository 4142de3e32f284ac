package proglog.torture.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/// A wait ends for a stall, a livelock or a spinning node, and not for a slow machine.
final class WaitTest {

    private final AtomicLong elapsed = new AtomicLong();
    private final GrantedTime time = new GrantedTime(elapsed::get);
    private final Patience patience = new Patience(time, Duration.ofSeconds(10));

    @Test
    void endsAfterAStallOnAnIdleMachine() {
        time.load(0, 2);
        assertThat(secondsWith(_ -> 0)).isEqualTo(10);
    }

    @Test
    void doesNotCountTheTimeInWhichThreadsWaitForACore() {
        time.load(8, 2);
        assertThat(secondsWith(_ -> 0)).isEqualTo(40);
    }

    @Test
    void endsThoughANodeSpinsInManyThreads() {
        time.load(1_000, 2);
        assertThat(secondsWith(_ -> 0)).isEqualTo(10 * GrantedTime.MAX_SLOWDOWN);
    }

    @Test
    void goesOnUntilTheProgressStops() {
        assertThat(secondsWith(second -> Math.min(second, 90) / 9)).isEqualTo(100);
    }

    @Test
    void takesNoCircleForProgress() {
        assertThat(secondsWith(second -> second % 3)).isEqualTo(12);
    }

    @Test
    void endsThoughTheProgressIsEndless() {
        assertThat(secondsWith(second -> second)).isEqualTo(10 * Wait.MAX_STALLS);
    }

    @Test
    void asksForMilestonesWhileItAwaitsACondition() throws InterruptedException {
        assertThat(patience.await(() -> pass(6) >= 24, () -> List.of(elapsed.get()))).isTrue();
        assertThat(patience.await(() -> pass(6) >= 48, () -> List.of("the same"))).isFalse();
    }

    @Test
    void countsAPastPeriodWithTheLoadsThatItHad() {
        var _ = pass(4);
        time.load(4, 2);
        var _ = pass(6);
        long end = elapsed.get();
        time.load(16, 2);
        var _ = pass(8);

        assertThat(time.between(0, end)).hasSeconds(7);
        assertThat(time.between(end, elapsed.get())).hasSeconds(1);
    }

    @Test
    void readsTheRunnableThreadsOfLinux() {
        assertThat(RunQueue.otherRunnable("5.79 3.87 2.07 12/480 11206\n")).isEqualTo(11);
    }

    private int secondsWith(IntUnaryOperator milestone) {
        Wait wait = patience.begin();
        int second = 0;
        while (!wait.hasPassed()) {
            wait.reach(milestone.applyAsInt(second));
            second = pass(1);
        }
        return second;
    }

    private int pass(int seconds) {
        return (int)
                Duration.ofNanos(elapsed.addAndGet(Duration.ofSeconds(seconds).toNanos()))
                        .toSeconds();
    }
}
