package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

final class ReplicaCapacityTest {

    private static final long GIB = 1L << 30;
    private static final ReplicaCapacity USUAL = new ReplicaCapacity(GIB, 1 << 20);

    @Test
    void theDefaultFollowsFromTheHeap() {
        assertThat(USUAL.byDefault()).isGreaterThan(2000);
        assertThat(new ReplicaCapacity(2 * GIB, Long.MAX_VALUE).byDefault())
                .isCloseTo(2 * USUAL.byDefault(), within(1));
    }

    @Test
    void theLimitOfOpenFilesBoundsTheDefault() {
        assertThat(new ReplicaCapacity(GIB, 4096).byDefault()).isEqualTo(1024);
    }

    @Test
    void theDefaultIsAtLeast256() {
        assertThat(new ReplicaCapacity(16 << 20, 100).byDefault()).isEqualTo(256);
    }

    @Test
    void aHigherLimitNamesWhatIsShort() {
        assertThat(USUAL.shortages(USUAL.byDefault())).isEmpty();
        assertThat(USUAL.shortages(USUAL.byDefault() + 1))
                .singleElement()
                .asString()
                .contains("a heap of 1024 MiB");
        assertThat(new ReplicaCapacity(GIB, 4096).shortages(1025))
                .singleElement()
                .asString()
                .contains("ulimit -n");
    }
}
