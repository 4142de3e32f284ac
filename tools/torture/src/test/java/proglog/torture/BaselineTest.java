package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// When recoveries are clearly slower than those of another checkout.
final class BaselineTest {

    private final Baseline baseline = new Baseline(readyAfter(1, 10, 20), 60);

    @Test
    void acceptsNoiseAndOneOutlier() {
        assertThat(baseline.violations(readyAfter(7, 25, 300), 60)).isEmpty();
    }

    @Test
    void findsSeveralSlowRecoveries() {
        assertThat(baseline.violations(readyAfter(1, 26, 46), 60))
                .extracting(Violation::evidence)
                .singleElement()
                .asString()
                .startsWith("readiness took 26000 ms against 10000 ms");
    }

    @Test
    void allowsForAMachineThatWasBusier() {
        assertThat(baseline.violations(readyAfter(1, 26, 46), 30)).isEmpty();
    }

    @Test
    void doesNotPassWithoutAComparison() {
        assertThat(new Baseline(List.of(), 60).violations(readyAfter(1, 1), 60)).hasSize(1);
    }

    private static List<RecoveryTimes> readyAfter(int... seconds) {
        return IntStream.of(seconds)
                .mapToObj(one -> new RecoveryTimes("a fault", 500, one * 1_000L))
                .toList();
    }
}
