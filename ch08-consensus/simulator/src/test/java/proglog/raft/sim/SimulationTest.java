package proglog.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Raft keeps its promises in clusters in which everything goes wrong.
final class SimulationTest {

    @Test
    @Tag("seconds")
    @Tag("long")
    void everyPropertyHoldsWhenServersCrash() throws IOException {
        Simulations.withoutSnapshots();
    }

    @Test
    @Tag("seconds")
    void everyPropertyHoldsWhenServersTakeSnapshots() throws IOException {
        Simulations.withSnapshots();
    }

    @Test
    @Tag("slow")
    void everyPropertyHoldsWhateverGoesWrong() throws IOException {
        Simulations.requireNoMistake(2 * Simulations.SEEDS, seed -> seed >= Simulations.SEEDS);
    }

    @Test
    @Tag("seconds")
    @Tag("slow") // quick: Stage8uTest, in which the referee watches the model answer
    void theRefereeFindsNoFaultInARightRaft() {
        var strict = new Subject(Subject.RAFT.factory(), Milestone.SEND_SNAPSHOTS, true);

        assertThat(new SeedRange(strict, 0, 299).findMistake().map(Story::of).map(Ladder::draw))
                .isEmpty();
    }

    @Test
    void theSameSeedIsTheSameRun() {
        assertThat(Simulation.tell(Subject.RAFT, 7, 900))
                .isEqualTo(Simulation.tell(Subject.RAFT, 7, 900));
        assertThat(Simulation.tell(Subject.RAFT, 7, 900))
                .isNotEqualTo(Simulation.tell(Subject.RAFT, 8, 900));
    }

    // Few enough to run for each mutant. A failure is not shrunk, which would take seconds.
    @Test
    void theFirstRunsBreakNoRuleAndNoProperty() {
        var strict = new Subject(Subject.RAFT.factory(), Milestone.SEND_SNAPSHOTS, true);

        for (long seed = 0; seed < 16; seed++) {
            assertThat(Simulation.run(strict, seed).map(FailedRun::violation))
                    .as("seed %s, with the referee", seed)
                    .isEmpty();
            assertThat(Simulation.run(Subject.RAFT, seed).map(FailedRun::violation))
                    .as("seed %s", seed)
                    .isEmpty();
        }
    }
}
