package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SteadyTimeTest {

    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();

    private long now = 1000 * DAY;
    private SteadyTime time = SteadyTime.of(now);

    // Returns by how much the trusted time is ahead afterwards.
    private long run(int minutes, long error) {
        time = time.after(0, now + error);
        for (int i = 0; i < minutes; i++) {
            now += MINUTE;
            time = time.after(MINUTE, now + error);
        }
        return time.trustedMillis() - now;
    }

    @ParameterizedTest
    @ValueSource(longs = {-3650, -8, 8, 3650})
    void aJumpCountsWhenItHasLastedForAnHour(long days) {
        assertThat(run(59, days * DAY)).isZero();
        assertThat(run(1, days * DAY)).isEqualTo(days * DAY);
        assertThat(time.isOnTrial()).isFalse();
    }

    @Test
    void aCorrectionCountsAtOnce() {
        assertThat(run(0, MINUTE)).isEqualTo(MINUTE);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1})
    void aReturnOfTheClockEndsTheTrial(long days) {
        assertThat(run(59, DAY)).isZero();
        assertThat(run(1, days * DAY)).isZero();
        assertThat(run(59, DAY)).isZero();
    }

    @Test
    void aFurtherJumpDoesNotProfitFromTheTrialOfTheFirst() {
        assertThat(run(59, DAY)).isZero();
        assertThat(run(1, 365 * DAY)).isEqualTo(DAY);
        assertThat(run(59, 365 * DAY)).isEqualTo(DAY);
        assertThat(run(1, 365 * DAY)).isEqualTo(365 * DAY);
    }

    @Test
    void onlyThePartOfAJumpCountsThatHasLastedThroughout() {
        assertThat(run(20, 8 * DAY)).isZero();
        assertThat(run(20, DAY)).isZero();
        assertThat(run(20, 8 * DAY)).isEqualTo(DAY);
    }
}
