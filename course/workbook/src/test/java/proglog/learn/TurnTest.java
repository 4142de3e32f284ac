package proglog.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Commands that run beside each other.
final class TurnTest {

    @TempDir private Path root;

    @Test
    void announcesAWaitAndGivesUp() throws IOException {
        long process = ProcessHandle.current().pid();
        Path claim = claim(process);
        ByteArrayOutputStream said = new ByteArrayOutputStream();

        assertThatThrownBy(() ->
                        Turn.take(
                                        root,
                                        "build",
                                        new PrintStream(said, true, UTF_8),
                                        Duration.ofSeconds(3))
                                .close())
                .hasMessageEndingWith("delete " + claim);

        assertThat(said.toString(UTF_8))
                .containsOnlyOnce("waiting for another build (process " + process);
    }

    @Test
    void passesOverTheClaimsOfProcessesThatHaveEnded() throws IOException {
        claim(Integer.MAX_VALUE);
        Files.setLastModifiedTime(claim(ProcessHandle.current().pid()), FileTime.fromMillis(1000));

        Turn.take(root, "build", System.out, Duration.ZERO).close();

        assertThat(root.resolve("turns/build")).isEmptyDirectory();
    }

    @Test
    void lastsUntilTheOutermostIsClosed() {
        try (Turn _ = Turn.take(root, "build")) {
            Turn.take(root, "build").close();

            assertThat(root.resolve("turns/build")).isNotEmptyDirectory();
        }
    }

    @Test
    void losesNoProgressOfAnotherWriter() {
        List<String> keys = IntStream.range(0, 40).mapToObj(String::valueOf).toList();

        keys.parallelStream().forEach(key -> new Progress(root).put(key, "green"));

        assertThat(keys).allMatch(key -> new Progress(root).get(key).isPresent());
    }

    @Test
    void leavesAProgramItsClassesWhenTheyAreBuiltAgain() throws IOException {
        Path classes = Folders.made(root.resolve("target/classes"));
        ClassPath built = new ClassPath(List.of(classes));
        Files.writeString(classes.resolve("Old.class"), "");
        ClassPath running = new ClassCopies(root).of(built);

        Files.writeString(Folders.emptied(classes).resolve("New.class"), "");

        assertThat(new ClassCopies(root).of(built).entries().getFirst().resolve("New.class"))
                .exists();
        assertThat(running.entries().getFirst().resolve("Old.class")).exists();
    }

    private Path claim(long process) throws IOException {
        return Files.createFile(
                Folders.made(root.resolve("turns/build")).resolve(String.valueOf(process)));
    }
}
