package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;

final class AtomicFileTest {

    @TempDir private Path directory;
    private Path target;

    @BeforeEach
    void nameTheTarget() {
        target = directory.resolve("target");
    }

    @Test
    void hasItsNameOnlyOnceItIsPublished() throws IOException {
        try (AtomicFile file = AtomicFile.begin(target, AtomicFile.SECRET)) {
            Files.writeString(file.draft(), "whole");
            assertThat(target).doesNotExist();

            file.publish();
        }

        assertThat(target).hasContent("whole");
        assertThat(PortableFiles.names(directory)).containsExactly("target");
    }

    @Test
    void leavesNothingUnlessItIsPublished() throws IOException {
        AtomicFile.begin(target, AtomicFile.SECRET).close();

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void replacesNoFileThatExistsOrAppearsMeanwhile() throws IOException {
        try (AtomicFile slow = AtomicFile.begin(target, AtomicFile.SECRET)) {
            AtomicFile.create(target, AtomicFile.PUBLIC, Bytes.utf8("first"));

            assertThatThrownBy(slow::publish).hasMessage("%s: it exists already", target);
        }
        assertThatThrownBy(() -> AtomicFile.create(target, AtomicFile.PUBLIC, Bytes.utf8("third")))
                .hasMessage("%s: it exists already", target);

        assertThat(target).hasContent("first");
        assertThat(PortableFiles.names(directory)).containsExactly("target");
    }

    @Test
    void namesADirectoryThatIsMissing() {
        assertThatThrownBy(() -> AtomicFile.begin(target.resolve("file"), AtomicFile.SECRET))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessage(target.toString());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "modes")
    void aSecretIsPrivateFromItsCreationOn() throws IOException {
        try (AtomicFile file = AtomicFile.begin(target, AtomicFile.SECRET)) {
            assertThat(mode(file.draft())).isEqualTo("rw-------");
            file.publish();
        }

        assertThat(mode(target)).isEqualTo("rw-------");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "modes and symbolic links")
    void aReplacementKeepsALinkAndAReadOnlyMode() throws IOException {
        Files.writeString(target, "old and longer");
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("r--r-----"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), target);

        AtomicFile.replace(link, Bytes.utf8("new"));

        assertThat(link).isSymbolicLink();
        assertThat(target).hasContent("new");
        assertThat(mode(target)).isEqualTo("r--r-----");
        assertThat(PortableFiles.names(directory)).containsExactlyInAnyOrder("link", "target");
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
