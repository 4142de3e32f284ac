package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReadIndexRequestsTest {

    @Test
    void aBarrierAsksLessOftenTheLongerItWaits() {
        assertThat(Stream.of(0, 80, 400, 2_000, 9_000).map(Duration::ofMillis))
                .map(ReadIndexRequests::pauseMillis)
                .containsExactly(20L, 20L, 100L, 200L, 200L);
    }
}
