package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ResponseTimesTest {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final ResponseTimes times = new ResponseTimes();
    private final long start = System.nanoTime();

    @Test
    void aSlowResponseBuysPatienceThatQuickOnesDoNotEndButTimeDoes() {
        times.add(SECOND, start);
        times.add(1, start);

        assertThat(times.patienceNanos(start)).isEqualTo(4 * SECOND);
        assertThat(times.patienceNanos(start + 10 * SECOND)).isEqualTo(2 * SECOND);
    }

    @Test
    void aLongPauseBuysTenSecondsAtMost() {
        times.add(3_600 * SECOND, start);

        assertThat(times.patienceNanos(start)).isEqualTo(10 * SECOND);
    }
}
