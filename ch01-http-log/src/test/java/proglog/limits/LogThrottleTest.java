package proglog.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import proglog.limits.LogThrottle.Rate;

final class LogThrottleTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE); // it may overflow
    private final List<String> lines = new ArrayList<>();
    private final LogThrottle throttle = new LogThrottle(lines::add);
    private final LogThrottle timed =
            new LogThrottle(new Rate(1, HOUR), new Rate(2, SECOND), lines::add, nanos::get);

    @Test
    void passesThreeLinesOfAKindAndSaysSo() {
        for (int i = 0; i < 5; i++) {
            throttle.log("a", () -> "bad");
        }

        assertThat(lines)
                .containsExactly(
                        "bad", "bad", "bad (similar messages are suppressed for up to 10 s)");
    }

    @Test
    void passesThreeHundredLinesOfAllKinds() {
        for (int i = 0; i < 1000; i++) {
            throttle.log("kind " + i, () -> "bad");
        }

        assertThat(lines).hasSize(300);
    }

    @Test
    void countsTheSkippedLinesInTheFirstOfTheNextPeriod() {
        timed.log("first");
        timed.log("skipped");
        nanos.addAndGet(HOUR.toNanos() - 1);
        timed.log("skipped");
        nanos.incrementAndGet();
        timed.log("second");
        nanos.addAndGet(HOUR.toNanos());
        timed.log("third");

        assertThat(lines).containsExactly("first", "second (2 earlier ones not shown)", "third");
    }

    @Test
    void aFloodOfOneKindHidesNoOtherKind() {
        for (int i = 0; i < 5; i++) {
            timed.log("a", () -> "a");
        }
        timed.log("b", () -> "b");

        assertThat(lines).containsExactly("a", "b");
    }

    @Test
    void aFloodOfKindsIsLimitedAndEvictsTheOldest() {
        for (int i = 0; i < 1000; i++) {
            timed.log("kind " + i, () -> "flood");
        }
        nanos.addAndGet(SECOND.toNanos());
        timed.log("kind 0", () -> "evicted");

        assertThat(lines).containsExactly("flood", "flood", "evicted (998 earlier ones not shown)");
    }

    @Test
    void passesOneLinePerPeriod() {
        LogThrottle once = LogThrottle.oncePer(HOUR, lines::add);

        once.log("first");
        once.log("second");

        assertThat(lines).containsExactly("first");
    }
}
