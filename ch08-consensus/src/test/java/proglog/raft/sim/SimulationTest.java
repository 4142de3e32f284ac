package proglog.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Raft keeps its promises in clusters in which everything goes wrong. The first seeds are among
/// the tests of the tasks.
final class SimulationTest {

    @Test
    @Tag("seconds")
    void everyPropertyHoldsWhateverGoesWrong() throws IOException {
        Simulations.requireNoMistake(2 * Simulations.SEEDS, seed -> seed >= Simulations.SEEDS);
    }

    @Test
    void theSameSeedIsTheSameRun() {
        assertThat(Simulation.tell(7, 900)).isEqualTo(Simulation.tell(7, 900));
        assertThat(Simulation.tell(7, 900)).isNotEqualTo(Simulation.tell(8, 900));
    }
}
