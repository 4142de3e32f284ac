package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PinnedSnapshotTest {

    @Test
    void deletesADirectoryOrAStrayFileAnyNumberOfTimes(@TempDir Path root) throws IOException {
        Path snapshot = Files.createDirectory(root.resolve("1"));
        Files.createFile(snapshot.resolve("state"));
        Path stray = Files.createFile(root.resolve(".DS_Store"));

        PinnedSnapshot.delete(snapshot);
        PinnedSnapshot.delete(snapshot);
        PinnedSnapshot.delete(stray);

        assertThat(root).isEmptyDirectory();
    }
}
