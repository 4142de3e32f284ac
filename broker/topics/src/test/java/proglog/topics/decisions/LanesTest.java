package proglog.topics.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.topics.decisions.Step.Lane;

final class LanesTest {

    private final Lanes lanes = new Lanes(1);
    private final Map<Long, Step> running = new HashMap<>();

    private void offer(Lane lane, Urgency urgency, long first, int count) {
        for (long id = first; id < first + count; id++) {
            lanes.offer(lane, id, new Step.Close(), urgency);
        }
    }

    private List<Long> begin(long nanos) {
        List<Long> ids = new ArrayList<>();
        lanes.begin(
                nanos,
                step -> {
                    ids.add(step.id());
                    running.put(step.id(), step);
                });
        return ids;
    }

    private void end(long id) {
        end(id, 0);
    }

    private void end(long id, long nanos) {
        lanes.end(Objects.requireNonNull(running.remove(id)), nanos);
    }

    @Test
    void slowElectionsHalveTheirLimitOnceAndQuickOnesRaiseIt() {
        offer(Lane.ELECTIONS, Urgency.NONE, 1, 200);
        long second = 1_000_000_000;
        long now = 0;
        for (int limit : List.of(32, 16, 8, 4, 2, 2)) {
            List<Long> ids = begin(now);
            assertThat(ids).hasSize(limit);
            now += second;
            for (long id : ids) {
                end(id, now);
            }
        }
        for (long id : begin(now)) {
            end(id, now + second - 1);
        }
        assertThat(begin(now + second)).hasSize(4);

        offer(Lane.ELECTIONS, Urgency.IN_USE, 1000, 50);

        assertThat(begin(now + second)).as("those in use have the whole lane").hasSize(28);
    }

    @Test
    void theMostUrgentStepsBeginFirstAndEqualOnesKeepTheirOrder() {
        offer(Lane.FILES, Urgency.NONE, 1, 5);
        offer(Lane.FILES, Urgency.IN_USE, 4, 1);
        offer(Lane.FILES, Urgency.NONE, 1, 1);
        assertThat(begin(0)).containsExactly(4L, 1L);
        assertThat(begin(0)).isEmpty();

        end(4);
        lanes.cancel(Lane.FILES, 2);

        assertThat(begin(0)).containsExactly(3L);
    }

    @Test
    void aReplicaHasOneStepInALane() {
        offer(Lane.VOTERS, Urgency.NONE, 1, 1);
        assertThat(begin(0)).containsExactly(1L);
        offer(Lane.VOTERS, Urgency.NONE, 1, 1);
        end(1);

        assertThat(begin(0)).isEmpty();
    }

    @Test
    void aPausedLaneBeginsItsStepsOnlyAfterItResumes() {
        lanes.pauseFiles(true);
        offer(Lane.FILES, Urgency.IN_USE, 1, 1);
        offer(Lane.ELECTIONS, Urgency.NONE, 2, 1);
        assertThat(begin(0)).containsExactly(2L);

        lanes.pauseFiles(false);

        assertThat(begin(0)).containsExactly(1L);
    }

    @ParameterizedTest
    @EnumSource(names = {"CLAIMS", "ELECTIONS", "VOTERS", "BALANCE", "ENTRIES"})
    void stepsThatHangStopNoOthers(Lane lane) {
        offer(lane, Urgency.NONE, 0, 3 * lane.limit);

        assertThat(begin(0)).hasSize(lane.limit);
        assertThat(begin(lane.stallNanos - 1)).isEmpty();
        assertThat(begin(lane.stallNanos)).hasSize(lane.limit);
    }

    @Test
    void moreReplicasOpenAtOnceUntilRequestsWaitForACpu() {
        offer(Lane.FILES, Urgency.NONE, 0, 100);
        IntStream.range(0, 50).forEach(_ -> lanes.adaptFilesLimit(false));
        List<Long> first = begin(0);
        assertThat(first).hasSize(16);

        lanes.adaptFilesLimit(true);
        first.forEach(this::end);

        assertThat(begin(0)).hasSize(8);
    }

    @Test
    void noLeadershipReturnsDuringAnElection() {
        offer(Lane.ELECTIONS, Urgency.NONE, 1, 1);
        offer(Lane.BALANCE, Urgency.NONE, 2, 1);
        assertThat(begin(0)).containsExactly(1L);

        end(1);

        assertThat(begin(0)).containsExactly(2L);
    }

    @ParameterizedTest
    @CsvSource({
        "FILES, 16, true, false",
        "FILES, 17, true, true",
        "CLAIMS, 100, true, false",
        "ELECTIONS, 1, true, true",
        "VOTERS, 16, false, false",
        "VOTERS, 17, false, true",
        "BALANCE, 100, false, false"
    })
    void waitingStepsSayWhatTheNodeIsBusyWith(
            Lane lane, int steps, boolean isStarting, boolean isRecovering) {
        offer(lane, Urgency.NONE, 0, steps);

        assertThat(lanes.areStartingReplicas()).isEqualTo(isStarting);
        assertThat(lanes.areRecovering()).isEqualTo(isRecovering);
    }

    @Test
    void otherNodesLearnOnlyOfAnUrgencyThatAClientCauses() {
        assertThat(Stream.of(Urgency.values()).map(one -> Urgency.of(one.reported())))
                .containsExactly(Urgency.NONE, Urgency.NONE, Urgency.ASKED, Urgency.IN_USE);
    }
}
