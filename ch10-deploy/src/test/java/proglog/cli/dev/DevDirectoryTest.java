package proglog.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DevDirectoryTest {

    @TempDir private Path scratch;

    @Test
    void rejectsTheDirectoryOfAnotherNodeAndLeavesItAlone() throws IOException {
        Path node = Files.writeString(scratch.resolve("node"), "node-0");

        assertThatThrownBy(() -> DevDirectory.kept(scratch))
                .hasMessageContaining("files that proglog dev has not made");
        assertThat(scratch.toFile().listFiles()).containsExactly(node.toFile());
    }

    @Test
    void deletesOnlyTheTemporaryDirectoriesOfKilledNodes() throws IOException {
        DevDirectory killed = DevDirectory.temporary(scratch);
        Files.createDirectories(killed.path().resolve("logs/1"));
        Path kept = scratch.resolve("proglog-dev-1");
        DevDirectory.kept(kept).close();
        try (DevDirectory running = DevDirectory.temporary(scratch)) {
            killed.marker().close();

            DevDirectory.temporary(scratch).close();

            assertThat(scratch.toFile().listFiles())
                    .containsExactlyInAnyOrder(kept.toFile(), running.path().toFile());
        }
    }

    @Test
    void aKeptDirectoryHasOneNodeAtATimeAndKeepsItsFiles() throws IOException {
        Files.createFile(scratch.resolve(".gitkeep"));
        try (DevDirectory _ = DevDirectory.kept(scratch)) {
            Files.createFile(scratch.resolve("node"));

            assertThatThrownBy(() -> DevDirectory.kept(scratch))
                    .hasMessage("another proglog dev is using " + scratch);
        }
        DevDirectory.kept(scratch).close();

        assertThat(scratch.resolve("node")).exists();
    }
}
