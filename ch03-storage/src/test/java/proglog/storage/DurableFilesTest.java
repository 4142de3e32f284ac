package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The effects of [DurableFiles] that can be tested without a power cut.
final class DurableFilesTest {

    @TempDir private Path folder;

    @Test
    void replacesTheContentOfAFile() throws IOException {
        Path file = folder.resolve("file");

        DurableFiles.replace(file, "a long first text");
        DurableFiles.replace(file, "short");

        assertThat(file).hasContent("short");
        assertThat(folder.toFile().list()).containsOnly("file");
    }

    @Test
    void createsNoFileInAMissingDirectory() {
        Path file = folder.resolve("missing/file");

        assertThatThrownBy(() -> DurableFiles.replace(file, "text"))
                .isInstanceOf(NoSuchFileException.class);
    }

    // Only a sync would notice that a directory is missing.
    @Test
    void syncsNothingInAnUnsyncedDirectoryWhileThatIsOpen() throws IOException {
        Path inside = folder.resolve("scratch/missing");
        try (var _ = UnsyncedDirectory.open(folder.resolve("scratch"))) {
            DurableFiles.syncDirectory(inside);

            for (String beside : List.of("scratch-2", "scratch/../other")) {
                assertThatThrownBy(() -> DurableFiles.syncDirectory(folder.resolve(beside)))
                        .isInstanceOf(NoSuchFileException.class);
            }
        }
        assertThatThrownBy(() -> DurableFiles.syncDirectory(inside))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void createsMissingParents() throws IOException {
        Path directory = folder.resolve("a/b/c");

        DurableFiles.createDirectories(directory);
        DurableFiles.createDirectories(directory);

        assertThat(directory).isDirectory();
    }

    @Test
    void deletesADirectoryWithItsFiles() throws IOException {
        Path directory = Files.createDirectory(folder.resolve("old"));
        Files.writeString(directory.resolve("file"), "text");

        DurableFiles.deleteDirectory(directory);
        DurableFiles.deleteDirectory(directory);

        assertThat(directory).doesNotExist();
    }

    @Test
    void worksOnAnInterruptedThreadAndKeepsItInterrupted() throws IOException {
        Path file = folder.resolve("file");

        Thread.currentThread().interrupt();
        DurableFiles.replace(file, "text");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(file).hasContent("text");
    }

    @Test
    void findsNothingLostInAFileThatTheDiskHas() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "text");

        DurableFiles.repairLostWrites(file, 0); // copies it where there is no direct I/O

        assertThat(file).hasContent("text");
    }

    @Test
    void copiesAFileWithItsHoles() throws IOException {
        Path file = folder.resolve("file");
        byte[] content = new byte[3 * 1024 * 1024 + 5];
        content[2 * 1024 * 1024] = 7;
        Files.write(file, content);

        LostWrites.rewrite(file);

        assertThat(file).hasBinaryContent(content);
    }

    @Test
    void deletesATreeOrAFileAnyNumberOfTimes() throws IOException {
        Files.createFile(Files.createDirectories(folder.resolve("tree/branch")).resolve("leaf"));
        Files.createFile(folder.resolve("file"));

        for (String name : List.of("tree", "tree", "file")) {
            DurableFiles.deleteDirectory(folder.resolve(name));
        }

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // where a symbolic link needs a privilege
    void deletesASymbolicLinkAndNotItsTarget() throws IOException {
        Path kept =
                Files.createFile(Files.createDirectory(folder.resolve("other")).resolve("kept"));
        Path tree = Files.createDirectory(folder.resolve("tree"));
        Files.createSymbolicLink(tree.resolve("link"), kept.getParent());

        DurableFiles.deleteDirectory(tree);

        assertThat(tree).doesNotExist();
        assertThat(kept).exists();
    }

    @Test
    void saysThatAFileIsMissing() {
        assertThatThrownBy(() -> DurableFiles.sync(folder.resolve("file")))
                .isInstanceOf(NoSuchFileException.class);
    }
}
