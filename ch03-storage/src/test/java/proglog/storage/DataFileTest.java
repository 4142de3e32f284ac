package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataFileTest {

    private final FaultyDisk disk = new FaultyDisk();
    private final Path path;

    DataFileTest(@TempDir Path directory) throws IOException {
        path = Files.writeString(directory.resolve("file"), "abcd");
    }

    private static String read(DataFile file, int count, long position) throws IOException {
        byte[] bytes = "-----".getBytes(StandardCharsets.UTF_8);
        file.read(bytes, 1, count, position);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private void assertChanges(DataFile file) throws IOException {
        file.write(ByteBuffer.wrap(new byte[] {'x'}), 1);
        file.truncate(3);
        assertThat(file.size()).isEqualTo(3);
        assertThat(path).hasContent("axc");

        disk.fail(FaultyDisk.Operation.FORCE, "Input/output error");
        assertThatThrownBy(file::force).hasMessage("Input/output error");
    }

    @Test
    void aFileOnDemandIsOpenOnlyDuringAnOperation() throws IOException {
        DataFile file = new OnDemandFile(disk, path);

        assertChanges(file);
        assertThat(disk.openFiles()).isZero();

        file.close();
        assertThatThrownBy(() -> read(file, 1, 0)).isInstanceOf(ClosedChannelException.class);
    }
}
