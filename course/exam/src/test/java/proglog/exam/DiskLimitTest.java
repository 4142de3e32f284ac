package proglog.exam;

import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskLimitTest {

    private static final int MIB = 1 << 20;

    @Test
    void countsTheFilesAndTheOutputOfAllNodes(@TempDir Path folder) throws IOException {
        Files.write(
                Files.createDirectories(folder.resolve("a/log")).resolve("0.log"), new byte[MIB]);
        assertThatNoException().isThrownBy(new DiskLimit(folder, MIB)::require);

        Files.write(folder.resolve("b.log"), new byte[1]);

        assertThatIOException()
                .isThrownBy(new DiskLimit(folder, MIB)::require)
                .withMessageContaining("beyond 1 MiB");
    }
}
