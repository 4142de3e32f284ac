package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ResponseTimesTest {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final ResponseTimes times = new ResponseTimes();
    private final long start = System.nanoTime();

    private void respond(long fromSecond, long toSecond) {
        times.add((toSecond - fromSecond) * SECOND, start + toSecond * SECOND);
    }

    private Duration patienceAt(long second) {
        return Duration.ofNanos(times.patienceNanos(start + second * SECOND));
    }

    @Test
    void slowResponsesBuyPatienceThatQuickOnesDoNotEndButTimeDoes() {
        respond(0, 1);
        respond(1, 2);
        respond(2, 2);

        assertThat(patienceAt(2)).hasSeconds(4);
        assertThat(patienceAt(12)).hasSeconds(2);
    }

    @Test
    void aSinglePauseBuysNothing() {
        respond(0, 3);
        respond(1, 3);
        respond(3, 3);

        assertThat(patienceAt(3)).isZero();
    }

    @Test
    void thePatienceIsTenSecondsAtMost() {
        respond(0, 60);
        respond(60, 120);

        assertThat(patienceAt(120)).hasSeconds(10);
    }
}
