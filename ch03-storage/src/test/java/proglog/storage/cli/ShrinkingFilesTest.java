package proglog.storage.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.storage.DataFile;
import proglog.storage.FaultyDisk;

final class ShrinkingFilesTest {

    private final FaultyDisk disk = new FaultyDisk();

    @Test
    void aFileThatHasShrunkIsReadAsIfItStillHadItsZeros(@TempDir Path directory)
            throws IOException {
        Path path = Files.writeString(directory.resolve("file"), "abcd");
        try (DataFile file =
                new ShrinkingFiles(disk)
                        .open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {'x'}), 1);
            file.truncate(3);
            assertThat(file.size()).isEqualTo(3);
            assertThat(path).hasContent("axc");
            disk.fail(FaultyDisk.Operation.FORCE, "Input/output error");
            assertThatThrownBy(file::force).hasMessage("Input/output error");

            assertThat(read(file, 3, 1)).isEqualTo("-xc\0-");
            assertThat(read(file, 3, 9)).isEqualTo("-\0\0\0-");
        }
        assertThat(disk.openFiles()).isZero();
    }

    private static String read(DataFile file, int count, long position) throws IOException {
        byte[] bytes = "-----".getBytes(StandardCharsets.UTF_8);
        file.read(bytes, 1, count, position);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
