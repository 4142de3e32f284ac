package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.BackgroundFailures;
import proglog.named.v1.LogState;

final class LanesTest {

    @ParameterizedTest
    @CsvSource({
        "files, 0, false, false",
        "files, 16, true, false",
        "files, 17, true, true",
        "claims, 65, true, false",
        "elections, 1, true, true",
        "voters, 16, false, false",
        "voters, 17, false, true",
        "balance, 9, false, false"
    })
    void waitingStepsSayWhatTheNodeIsBusyWith(
            String kind, int steps, boolean startsReplicas, boolean recovers) {
        Lanes lanes = new Lanes();
        Lane lane =
                switch (kind) {
                    case "files" -> lanes.files();
                    case "claims" -> lanes.claims();
                    case "elections" -> lanes.elections();
                    case "voters" -> lanes.voters();
                    default -> lanes.balance();
                };
        var _ = lane.hold();
        for (int i = 0; i < steps; i++) {
            var _ = lane.add(() -> Urgency.NONE, () -> {});
        }

        assertThat(lanes.areStartingReplicas()).isEqualTo(startsReplicas);
        assertThat(lanes.areRecovering()).isEqualTo(recovers);
    }

    @Test
    void aStepThatHangsStopsNoOtherInAnyLane() {
        List<Lane> all =
                Stream.generate(() -> new Lane("test", 1, Duration.ofMillis(20))).limit(5).toList();
        Lanes lanes = new Lanes(all.get(0), all.get(1), all.get(2), all.get(3), all.get(4));
        CompletableFuture<Void> hanging = new CompletableFuture<>();
        List<CompletableFuture<Void>> others = new ArrayList<>();
        for (Lane lane : all) {
            var _ = lane.add(() -> Urgency.NONE, hanging::join);
            others.add(lane.add(() -> Urgency.NONE, () -> {}));
        }

        try {
            ScriptedNode.await(() -> {
                lanes.advance();
                return others.stream().allMatch(CompletableFuture::isDone);
            });
        } finally {
            hanging.complete(null);
        }
    }

    @Test
    void aFailedStepIsCountedAndItsLaneGoesOn() {
        long before = BackgroundFailures.counts().getOrDefault("faulty-lane", 0L);
        Lane lane = new Lane("faulty-lane", 1, 2, Duration.ofDays(1));
        Runnable release = lane.hold();
        CompletableFuture<Void> failed =
                lane.add(
                        () -> Urgency.NONE,
                        () -> {
                            throw new IllegalStateException("a bug");
                        });
        CompletableFuture<Void> next = lane.add(() -> Urgency.NONE, () -> {});

        release.run();

        ScriptedNode.await(next::isDone);
        assertThat(failed).isCompletedExceptionally();
        assertThat(BackgroundFailures.counts()).containsEntry("faulty-lane", before + 1);
    }

    @Test
    void otherNodesLearnOnlyOfAnUrgencyThatAClientCauses() {
        assertThat(Stream.of(Urgency.values()).map(one -> Urgency.of(one.reported())))
                .containsExactly(Urgency.NONE, Urgency.NONE, Urgency.ASKED, Urgency.IN_USE);
    }

    @Test
    void eachKindOfEventCausesOnePass() throws InterruptedException {
        Agenda agenda = new Agenda();
        String group = Assignments.group(LogState.newBuilder().setId(1).build());

        for (Runnable event :
                List.<Runnable>of(
                        () -> agenda.add(1),
                        () -> agenda.raise(1, Urgency.IN_USE),
                        () -> agenda.reported("b", Set.of(group), 0),
                        agenda::nodeRecovered,
                        agenda::nodeChanged)) {
            event.run();
            assertThat(agenda.await(Duration.ZERO)).isTrue();
            assertThat(agenda.await(Duration.ZERO)).isFalse();
        }
        assertThat(agenda.take().haveAllChanged()).isTrue();
        agenda.raise(1, Urgency.IN_USE);
        agenda.reported("b", Set.of(), 1);
        assertThat(agenda.await(Duration.ZERO)).as("nothing new").isFalse();
    }
}
