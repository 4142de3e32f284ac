package proglog.topics.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.topics.decisions.Scenario.Trouble;

/// The `Simulator` finds each [PlantedFault], and none in the core as it is, even under overload.
@Tag("slow")
final class SimulatorProofTest {

    @ParameterizedTest
    @EnumSource
    void findsThePlantedFaultWithinAMinute(PlantedFault fault, @TempDir Path scratch)
            throws IOException, ReflectiveOperationException {
        String failure = fault.search(scratch, Duration.ofMinutes(1));

        String first = failure.lines().findFirst().orElse("no seed has failed");
        System.out.println(fault + ": " + first);
        assertThat(first).startsWith("seed ").contains(fault.symptom());
        assertThat(failure).as("the story").contains("n1 starts");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOSE_DISK_AND_RESTART", "CUT_NODE", "KILL_ALL"})
    void aThousandPartitionsRecoverOnATenthOfACore(Trouble trouble) {
        Simulation.Outcome outcome = Simulation.run(Scenario.overload(1, trouble, 1000, 0.1));

        assertThat(outcome.failure()).isEmpty();
        System.out.printf(
                "%s: whole after %s s and %s steps%n",
                trouble, outcome.nanos() / Timeline.SECOND, outcome.steps());
    }
}
