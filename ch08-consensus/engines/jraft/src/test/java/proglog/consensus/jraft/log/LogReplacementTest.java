package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The replacement of a log: a crash at any moment leaves the old one or the new one.
final class LogReplacementTest {

    private final Path directory;

    LogReplacementTest(@TempDir Path directory) {
        this.directory = directory;
    }

    /// Creates a log with entries of `term` in the directory `name`.
    private void place(String name, int term) throws IOException {
        Path elsewhere = directory.resolve("elsewhere");
        try (RaftLog log = Logs.open(elsewhere)) {
            Logs.append(log, term, 100);
        }
        Files.move(elsewhere.resolve("log"), directory.resolve(name));
    }

    private void assertOpens(int term) {
        for (int i = 0; i < 2; i++) {
            try (RaftLog log = Logs.open(directory)) {
                assertThat(log.nextIndex()).isEqualTo(101);
                assertThat(log.term(1)).isEqualTo(term);
                assertThat(log.term(100)).isEqualTo(term);
            }
            assertThat(directory.resolve("log.new")).doesNotExist();
            assertThat(directory.resolve("log.old")).doesNotExist();
        }
    }

    @Test
    void isDroppedBeforeTheNewLogIsComplete() throws IOException {
        place("log", 1);
        Files.createDirectory(directory.resolve("log.new"));
        Files.write(directory.resolve("log.new/00000000000000000001.store"), new byte[10]);

        assertOpens(1);
    }

    @Test
    void isDroppedBeforeTheFirstRename() throws IOException {
        place("log", 1);
        place("log.new", 2);

        assertOpens(1);
    }

    @Test
    void isFinishedAfterTheFirstRename() throws IOException {
        place("log.old", 1);
        place("log.new", 2);

        assertOpens(2);
    }

    @Test
    void isCompleteAfterTheSecondRename() throws IOException {
        place("log.old", 1);
        place("log", 2);

        assertOpens(2);
    }

    @Test
    void deletesTheRestOfTheOldLog() throws IOException {
        place("log.old", 1);
        Files.delete(directory.resolve("log.old/00000000000000000001.store"));
        place("log", 2);

        assertOpens(2);
    }

    @Test
    void isUndoneIfTheNewLogIsMissing() throws IOException {
        place("log.old", 1);

        assertOpens(1);
    }

    @Test
    void isDecidedAtTheNextStartWhenItFails() throws IOException {
        place("log", 1);
        try (RaftLog log = Logs.open(directory)) {
            assertThat(log.staged().install(100)).isFalse(); // nothing was staged
            assertThat(log.term(100)).isEqualTo(1);
        }
        assertOpens(1);
    }
}
