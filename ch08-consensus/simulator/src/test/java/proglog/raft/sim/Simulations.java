package proglog.raft.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongPredicate;

/// The runs that check `Raft`. A mistake is thrown as a story. Holds no state.
final class Simulations {

    /// The tests of Raft's rules choose from the seeds below this.
    static final int SEEDS = 1000;

    private static final Path PAGE = Path.of("target/raft-story.html");

    private Simulations() {}

    /// Runs in which everything goes wrong, but no server takes a snapshot.
    static void withoutSnapshots() throws IOException {
        requireNoMistake(SEEDS, seed -> !Simulation.has(Trouble.SNAPSHOT, seed));
    }

    /// The other runs.
    static void withSnapshots() throws IOException {
        requireNoMistake(SEEDS, seed -> Simulation.has(Trouble.SNAPSHOT, seed));
    }

    static void requireNoMistake(long seeds, LongPredicate chosen) throws IOException {
        Optional<FailedRun> mistake = find(seeds, chosen);
        if (mistake.isPresent()) {
            Story story = Story.of(mistake.get());
            Files.createDirectories(PAGE.getParent());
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
}
