package proglog.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Raft keeps its promises in clusters in which everything goes wrong.
final class SimulationTest {

    private static final Path PAGE = Path.of("target/raft-story.html");

    // The first seed that shows a vote which was sent before it was stored. Few seeds do.
    private static final long CRASH_WHILE_VOTING = 2665;

    // The seeds that the next two tests leave out.
    @Test
    @Tag("seconds")
    void everyPropertyHoldsWhateverGoesWrong() throws IOException {
        requireNoMistake(
                2000, seed -> seed >= 1000 || !(isForCrashes(seed) || isForSnapshots(seed)));
    }

    @Test
    @Timeout(60)
    @Tag("task-8.7")
    @Tag("task-8.8")
    @Tag("task-8.9")
    @Tag("task-8.10")
    @Tag("task-8.11")
    @Tag("task-8.12")
    void everyPropertyHoldsWhenServersCrash() throws IOException {
        requireNoMistake(1000, SimulationTest::isForCrashes);
        requireNoMistake(CRASH_WHILE_VOTING + 1, seed -> seed == CRASH_WHILE_VOTING);
    }

    @Test
    @Timeout(60)
    @Tag("task-8.13")
    void everyPropertyHoldsWhenServersTakeSnapshots() throws IOException {
        requireNoMistake(1000, SimulationTest::isForSnapshots);
    }

    private static boolean isForCrashes(long seed) {
        return seed < 300 || Simulation.has(Trouble.CRASH, seed);
    }

    private static boolean isForSnapshots(long seed) {
        return seed < 100 || Simulation.has(Trouble.SNAPSHOT, seed);
    }

    private static void requireNoMistake(long seeds, LongPredicate chosen) throws IOException {
        Optional<FailedRun> mistake = find(seeds, chosen);
        if (mistake.isPresent()) {
            Story story = Story.of(mistake.get());
            Files.writeString(PAGE, StoryPage.write(story));
            throw new MistakeStory(
                    "This can happen (%s shows it in a browser):%n%n%s"
                            .formatted(PAGE.toAbsolutePath(), Ladder.draw(story)));
        }
    }

    private static Optional<FailedRun> find(long seeds, LongPredicate chosen) {
        try {
            return new SeedRange(0, seeds - 1).findMistake(chosen);
        } catch (UnsupportedOperationException e) {
            // Another thread may have thrown it. Its own exception says where.
            throw e.getCause() instanceof UnsupportedOperationException first ? first : e;
        }
    }

    @Test
    void theSameSeedIsTheSameRun() {
        assertThat(Simulation.tell(7, 900)).isEqualTo(Simulation.tell(7, 900));
        assertThat(Simulation.tell(7, 900)).isNotEqualTo(Simulation.tell(8, 900));
    }
}
