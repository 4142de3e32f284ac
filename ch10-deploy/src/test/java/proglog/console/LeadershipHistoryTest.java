package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.consensus.ClusterNode;
import proglog.consensus.Leadership;

/// The history of leaders.
final class LeadershipHistoryTest {

    private static final int KEPT = 24;

    private final LeadershipHistory history = new LeadershipHistory(() -> Instant.ofEpochMilli(7));

    @Test
    void eachChangeIsRememberedOnce() {
        history.add(leads(1, "a"));
        history.add(leads(1, "a"));
        history.add(nobody(2));
        history.add(leads(2, "b"));
        history.add(leads(3, "b"));

        assertThat(history.all())
                .containsExactly(
                        new LeadershipChange(7, 1, "a"),
                        new LeadershipChange(7, 2, ""),
                        new LeadershipChange(7, 2, "b"),
                        new LeadershipChange(7, 3, "b"));
    }

    @Test
    void aLeaderThatIsFirstKnownByItsAddressIsShownOnceByItsName() {
        history.add(new Leadership(1, Optional.of(new ClusterNode("h:1", "h:1", "")), false));
        history.add(leads(1, "a"));

        assertThat(history.all()).containsExactly(new LeadershipChange(7, 1, "a"));
    }

    @Test
    void isEmptyBeforeTheFirstElection() {
        history.add(nobody(0));

        assertThat(history.all()).isEmpty();
    }

    @Test
    void theOldestIsForgottenFirst() {
        LongStream.rangeClosed(1, KEPT).forEach(term -> history.add(leads(term, "a")));
        assertThat(history.all()).hasSize(KEPT).first().isEqualTo(new LeadershipChange(7, 1, "a"));

        history.add(leads(KEPT + 1, "a"));

        assertThat(history.all()).hasSize(KEPT).first().isEqualTo(new LeadershipChange(7, 2, "a"));
    }

    private static Leadership leads(long term, String name) {
        return new Leadership(term, Optional.of(new ClusterNode(name, "h:1", "h:2")), false);
    }

    private static Leadership nobody(long term) {
        return new Leadership(term, Optional.empty(), false);
    }
}
