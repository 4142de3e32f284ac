package proglog.consensus.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.consensus.ConsensusStats;

final class CourseGuardTest {

    @Test
    void aLeaderMayWaitForAMajority() {
        assertThat(isDue(7, Map.of("b", 2L, "c", 2L))).isFalse();
        assertThat(isDue(7, Map.of("b", 0L, "c", 2L, "d", 2L))).isFalse();
    }

    @Test
    void aLeaderMayWaitForANewVoterThatCatchesUp() {
        assertThat(isDue(7, Map.of("b", 9L))).isFalse();
    }

    @Test
    void aLeaderMustCommitWhatAMajorityHas() {
        assertThat(isDue(7, Map.of("b", 0L, "c", 2L))).isTrue();
        assertThat(isDue(7, Map.of())).isTrue();
    }

    @Test
    void aLeaderMustApplyWhatItHasCommittedEvenWithoutFollowers() {
        assertThat(isDue(8, Map.of("b", 1L, "c", 2L))).isTrue();
    }

    // The leader has applied 7 of its 9 entries.
    private static boolean isDue(long committed, Map<String, Long> lag) {
        return CourseGuard.canApplyMore(
                new ConsensusStats(ConsensusStats.Role.LEADER, 1, committed, 7, 1, 9, 0, lag));
    }
}
