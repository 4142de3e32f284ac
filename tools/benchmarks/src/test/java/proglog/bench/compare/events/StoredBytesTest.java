package proglog.bench.compare.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredBytesTest {

    private static Path write(Path file, int used, int zeros) throws IOException {
        byte[] bytes = new byte[used + zeros];
        Arrays.fill(bytes, Math.min(8, used / 2), used, (byte) 1); // as if it began with offset 0
        return Files.write(file, bytes);
    }

    @Test
    void leavesOutPreallocatedSpace(@TempDir Path directory) throws IOException {
        for (int used : List.of(0, 1, 4095, 4096, 4097, 100_000)) {
            for (int zeros : List.of(0, 1, 4096, 1 << 20)) {
                write(directory.resolve("store"), used, zeros);

                assertThat(StoredBytes.below(List.of(directory))).isEqualTo(used);
            }
        }
    }

    @Test
    void countsAHardLinkOnceAndACopyAgain(@TempDir Path one, @TempDir Path other)
            throws IOException {
        Path store = write(one.resolve("store"), 5_000, 0);
        Files.createLink(Files.createDirectory(one.resolve("snapshot")).resolve("store"), store);
        Files.copy(store, other.resolve("store"));

        assertThat(StoredBytes.below(List.of(one, other))).isEqualTo(10_000);
    }

    @Test
    void rejectsAMissingDirectory(@TempDir Path directory) {
        assertThatThrownBy(() -> StoredBytes.below(List.of(directory.resolve("data"))))
                .isInstanceOf(IOException.class);
    }
}
