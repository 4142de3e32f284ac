package proglog.topics.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SyncMarkTest {

    private static final long SECOND = 1_000_000_000;

    private SyncMark mark = SyncMark.NEVER.afterBarrier(0, 0);

    private boolean isInSync(long second) {
        return mark.isInSync(second * SECOND, Map.of());
    }

    @Test
    void onlyABarrierOfAtMostFiveSecondsBringsAReplicaInSync() {
        mark = SyncMark.NEVER.following(9, 9, 0).afterBarrier(0, 5 * SECOND + 1);
        assertThat(mark.caughtUpAt()).isEmpty();
        assertThat(isInSync(6)).isFalse();

        mark = mark.afterBarrier(6 * SECOND, 11 * SECOND);

        assertThat(isInSync(11)).isTrue();
    }

    @Test
    void staysInSyncUnderSteadyLoadWithoutEverReachingTheEnd() {
        for (int second = 1; second < 100; second++) {
            mark = mark.following((second - 4) * 1000L, second * 1000L, second * SECOND);

            assertThat(isInSync(second)).isTrue();
        }
    }

    @Test
    void fallsBehindWhenItDoesNotReachAnEndInTenSeconds() {
        for (int second = 0; second <= 10; second++) {
            mark = mark.following(second, 1000, second * SECOND);
        }

        assertThat(isInSync(10)).isTrue();
        assertThat(isInSync(11)).isFalse();
    }

    @Test
    void followsANewLeaderWithAShorterLog() {
        mark = mark.following(0, 1000, 0).following(5, 5, 9 * SECOND);

        assertThat(isInSync(19)).isTrue();
    }

    @Test
    void aQuiescentReplicaIsInSyncForAsLongAsItsLeaderIsKnownToBeUnchanged() {
        Map<String, Long> polledAt = Map.of("b", 600 * SECOND, "c", 700 * SECOND);
        mark = mark.tracking(Optional.of("b"), 0);
        assertThat(mark.isInSync(610 * SECOND, polledAt)).isTrue();
        assertThat(mark.isInSync(611 * SECOND, polledAt)).isFalse();

        mark = mark.detached(polledAt);

        assertThat(isInSync(610)).isTrue();
        assertThat(mark.isInSync(611 * SECOND, Map.of("b", 611 * SECOND))).isFalse();
    }
}
