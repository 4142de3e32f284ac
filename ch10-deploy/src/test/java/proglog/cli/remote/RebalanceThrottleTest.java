package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RebalanceThrottleTest {

    private Duration now = Duration.ZERO;
    private final RebalanceThrottle throttle = new RebalanceThrottle(1000, () -> now.toNanos());

    // The milliseconds at which moves of these sizes begin.
    private List<Long> beginnings(long... sizes) {
        List<Long> times = new ArrayList<>();
        for (long bytes : sizes) {
            while (throttle.isDelaying()) {
                now = now.plusMillis(1);
            }
            times.add(now.toMillis());
            throttle.charge(bytes);
        }
        return times;
    }

    @Test
    void eachMoveDelaysTheNextByItsSize() {
        assertThat(beginnings(2000, 0, 500, 1)).containsExactly(0L, 2000L, 2000L, 2500L);
    }

    @Test
    void aPauseEarnsNoBurst() {
        now = Duration.ofSeconds(60);

        assertThat(beginnings(1000, 1000)).containsExactly(60_000L, 61_000L);
    }

    @Test
    void aDelayOfCenturiesDoesNotOverflow() {
        throttle.charge(1L << 50);

        assertThat(throttle.isDelaying()).isTrue();
    }
}
