package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Commands that run beside each other.
final class ConcurrentCommandsTest {

    @TempDir private Path root;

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
}
