package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A damaged or incomplete backup is rejected.
final class BackupFileTest {

    @TempDir private Path folder;

    @Test
    void restoresTheSameFiles() throws IOException {
        Map<String, String> files = new HashMap<>();

        BackupSource.of(write())
                .read((name, size, content) ->
                        files.put(
                                name,
                                new String(
                                        content.readNBytes((int) size), StandardCharsets.UTF_8)));

        assertThat(files).isEqualTo(Map.of("state", "one", "empty", "", "0.store", "two three"));
    }

    @Test
    void cutAfterAnyByteItIsRefused() throws IOException {
        byte[] whole = Files.readAllBytes(write());
        Path file = folder.resolve("cut");
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));

            assertThatThrownBy(() -> new BackupFile(file).verify())
                    .hasMessage("%s is damaged or not complete", file);
        }
    }

    @Test
    void withAnyByteChangedOrOneMoreItIsRefused() throws IOException {
        byte[] whole = Files.readAllBytes(write());
        Path file = folder.resolve("changed");
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            Files.write(file, changed);

            assertThatThrownBy(() -> new BackupFile(file).verify()).isInstanceOf(IOException.class);
        }
        Files.write(file, Arrays.copyOf(whole, whole.length + 1));
        assertThatThrownBy(() -> new BackupFile(file).verify()).isInstanceOf(IOException.class);
    }

    @Test
    void rejectsAnotherVersion() throws IOException {
        byte[] newer = Files.readAllBytes(write());
        newer[7] = 2;
        Path file = Files.write(folder.resolve("newer"), newer);

        assertThatThrownBy(() -> new BackupFile(file).verify())
                .hasMessage("%s is a backup of version 2, this program reads version 1", file);
    }

    @Test
    void hasItsNameOnlyWhenItIsComplete() throws IOException {
        Path file = folder.resolve("x.backup");
        try (BackupWriter writer = BackupWriter.create(file)) {
            writer.beginFile("state", 3);
            assertThatThrownBy(() -> writer.complete(1))
                    .hasMessage("a file ended 3 bytes too soon");
            assertThat(file).doesNotExist();
        }
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void doesNotOverwriteAFile() throws IOException {
        Path file = write();

        assertThatThrownBy(() -> BackupWriter.create(file))
                .hasMessage("%s: it exists already", file);
    }

    @Test
    void rejectsNamesOutsideTheDirectory() throws IOException {
        try (BackupWriter writer = BackupWriter.create(folder.resolve("x.backup"))) {
            assertThatThrownBy(() -> writer.beginFile("../state", 3))
                    .hasMessage("a backup cannot hold a file called '../state'");
        }
    }

    @Test
    void countsItsFilesAndBytes() throws IOException {
        assertThat(new BackupFile(write()).verify()).isEqualTo(new BackupFile.Content(3, 12));
    }

    @Test
    void takesOnlyTheDeclaredSizesAndNumberOfFiles() throws IOException {
        try (BackupWriter writer = BackupWriter.to(new ByteArrayOutputStream())) {
            writer.beginFile("state", 3);
            assertThatThrownBy(() -> writer.write(bytes("four"))).hasMessageContaining("longer");
            assertThatThrownBy(() -> writer.beginFile("next", 1)).hasMessageContaining("too soon");
            writer.write(bytes("one"));

            assertThatThrownBy(() -> writer.complete(2)).hasMessage("expected 2 files, received 1");
            assertThat(writer.complete(1)).isEqualTo(new BackupFile.Content(1, 3));
        }
    }

    @Test
    void needsItsDirectoryAndIsNoDirectory() {
        assertThatThrownBy(() -> BackupWriter.create(folder.resolve("missing/x.backup")))
                .isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> Backup.verify(BackupSource.of(folder)))
                .hasMessageContaining("is a directory");
    }

    @ParameterizedTest
    @CsvSource({"'', is empty", "1f8b08, is damaged", "504c424b00, is damaged"})
    void aRejectedStreamIsClosed(String hex, String reason) {
        AtomicBoolean isClosed = new AtomicBoolean();
        InputStream in =
                new ByteArrayInputStream(HexFormat.of().parseHex(hex)) {
                    @Override
                    public void close() {
                        isClosed.set(true);
                    }
                };

        assertThatThrownBy(() -> Backup.verify(BackupSource.of(in))).hasMessageContaining(reason);
        assertThat(isClosed).isTrue();
    }

    private Path write() throws IOException {
        Path file = folder.resolve("x.backup");
        try (BackupWriter writer = BackupWriter.create(file)) {
            writer.beginFile("state", 3);
            writer.write(bytes("one"));
            writer.beginFile("empty", 0);
            writer.beginFile("0.store", 9);
            writer.write(bytes("two "));
            writer.write(bytes("three"));
            writer.complete(3);
        }
        return file;
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
