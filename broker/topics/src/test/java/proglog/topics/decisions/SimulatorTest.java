package proglog.topics.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The nodes' real cores under the faults of the [Simulator]. `SIMULATOR_SEEDS=17` in the
/// environment runs one seed, and `SIMULATOR_SEEDS=0-999` many.
@Tag("seconds")
final class SimulatorTest {

    private static final String SEEDS = System.getenv().getOrDefault("SIMULATOR_SEEDS", "0-299");

    @Test
    void theClusterLosesNothingAndBecomesWholeAgain() throws InterruptedException {
        assertThat(SEEDS).as("SIMULATOR_SEEDS, such as 17 or 0-999").matches("\\d+(-\\d+)?");
        String[] range = SEEDS.split("-", -1);
        long first = Long.parseLong(range[0]);
        long last = Long.parseLong(range[range.length - 1]);

        assertThat(Simulator.firstFailure(first, last + 1, 1, System.out)).isEmpty();
    }

    @Test
    void theSameSeedTellsTheSameStory() {
        for (long seed = 0; seed < 10; seed++) {
            assertThat(Simulation.tell(Scenario.of(seed), 1))
                    .contains("the faults have ended")
                    .isEqualTo(Simulation.tell(Scenario.of(seed), 1));
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachPlantedFaultStillFitsTheCore(PlantedFault fault) throws IOException {
        assertThat(fault.source()).isNotEmpty();
    }
}
