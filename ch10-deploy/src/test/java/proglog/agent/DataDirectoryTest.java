package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Validation of the data directory.
final class DataDirectoryTest {

    private final Path folder;

    DataDirectoryTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void isMadeAndLeftEmpty() throws IOException {
        Path data = folder.resolve("some/data");

        new DataDirectory(data).prepare();
        new DataDirectory(data).prepare();

        assertThat(data).isEmptyDirectory();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void isClosedToOtherUsersButKeepsAGroupThatWasGivenAccess() throws IOException {
        Path made = folder.resolve("made");
        Path given = Files.createDirectory(folder.resolve("given"));
        Files.setPosixFilePermissions(given, PosixFilePermissions.fromString("rwxrwxr-x"));

        new DataDirectory(made).prepare();
        new DataDirectory(given).prepare();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(made)))
                .isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(given)))
                .isEqualTo("rwxrwx---");
    }

    @Test
    void rejectsADirectoryOfDev() throws IOException {
        Files.createFile(folder.resolve("proglog-dev"));

        assertThatThrownBy(() -> new DataDirectory(folder).prepare())
                .hasMessageContaining("belongs to proglog dev");
    }

    @Test
    void rejectsAFile() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));

        assertThatThrownBy(() -> new DataDirectory(file).prepare())
                .isInstanceOf(IOException.class)
                .hasMessage("the data directory %s is not a directory", file);
    }

    @Test
    void rejectsAPathBelowAFile() throws IOException {
        Path data = Files.createFile(folder.resolve("file")).resolve("data");

        assertThatThrownBy(() -> new DataDirectory(data).prepare())
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("the data directory %s cannot be written to: ", data);
    }

    @Test
    void aFailedFillingLeavesOnlyWhatTheFileSystemOwns() throws IOException {
        Path found = Files.createDirectory(folder.resolve("lost+found"));
        DataDirectory.Filling failing =
                () -> {
                    Files.createFile(Files.createDirectory(folder.resolve("log")).resolve("a"));
                    throw new IOException("cut");
                };

        assertThatThrownBy(() -> new DataDirectory(folder).clearIfFails(failing)).hasMessage("cut");
        assertThat(folder.toFile().listFiles()).containsExactly(found.toFile());
    }

    @Test
    void aFailureToClearDoesNotHideTheFirstFailure() {
        DataDirectory missing = new DataDirectory(folder.resolve("missing"));
        DataDirectory.Filling failing =
                () -> {
                    throw new IOException("cut");
                };

        assertThatThrownBy(() -> missing.clearIfFails(failing))
                .hasMessage("cut")
                .satisfies(failure -> assertThat(failure.getSuppressed()).hasSize(1));
    }
}
