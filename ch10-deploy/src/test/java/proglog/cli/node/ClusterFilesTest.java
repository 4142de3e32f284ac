package proglog.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class ClusterFilesTest {

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void otherUsersCannotReadTheServerLogsOrTheSettings(@TempDir Path cluster) throws IOException {
        Files.setPosixFilePermissions(cluster, PosixFilePermissions.fromString("rwxr-xr-x"));

        new ClusterFiles(new ClusterDirectory(cluster)).claim();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(cluster)))
                .isEqualTo("rwxr-x---");
    }
}
