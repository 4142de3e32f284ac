package proglog.bench.compare.others;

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

/// The start of a cluster of NATS, with a program that stands in for its server.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the program is a shell script")
final class NatsClusterTest {

    @Test
    void startsOnceMoreWithEmptyNodesBeforeItGivesUp(@TempDir Path folder) throws IOException {
        Path program = Files.writeString(folder.resolve("nats-server"), "#!/bin/sh\nexit 1\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        Path nodes = folder.resolve("nodes");

        assertThatThrownBy(() -> NatsCluster.start(program, nodes, "", Encryption.none()))
                .isInstanceOf(IOException.class)
                .satisfies(second -> assertThat(second.getSuppressed()).hasSize(1));

        assertThat(nodes.resolve("nats-0/nats.conf")).exists();
        assertThat(nodes.resolve("again/nats-0/nats.conf")).exists();
    }
}
