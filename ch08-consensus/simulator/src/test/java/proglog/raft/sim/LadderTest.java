package proglog.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The story of a mistake fits on a screen.
final class LadderTest {

    private static final int STEPS = 81;

    private final Story run = Simulation.tell(Subject.RAFT, 7, STEPS);

    @Test
    void drawsARunWithoutAMistakeWhole() {
        assertThat(numbered(Ladder.draw(run))).hasSize(STEPS);
    }

    @Test
    void drawsOfALongStoryTheElectionsThatWereWonAndTheLastStep() {
        var violation = new PropertyViolation(RaftProperty.RECOVERY, "no leader");
        var story =
                new Story(
                        run.setup(),
                        run.beginning(),
                        run.steps(),
                        run.frames(),
                        STEPS,
                        Optional.of(violation),
                        run.end(),
                        0,
                        "");

        String drawing = Ladder.draw(story);

        assertThat(drawing).contains("20 of 81 steps", "That is a majority", "In the end:");
        assertThat(numbered(drawing)).hasSize(20).last().asString().contains(" 81  ");
    }

    private static List<String> numbered(String drawing) {
        return drawing.lines().filter(line -> line.matches(".*│.* \\d+  [`\\p{Alpha}].*")).toList();
    }
}
