package proglog.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import proglog.FreePorts;
import proglog.cli.node.LocalNode;

final class TakenPortTest {

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere it says how to find out")
    void namesThePortItsPurposeAndTheProcess() throws IOException {
        int first = FreePorts.row(10).getFirst();
        try (ServerSocket taken =
                new ServerSocket(first + 2, 1, InetAddress.getLoopbackAddress())) {
            LocalNode node = new LocalNode(Path.of("cluster"), 2, first);

            String message = TakenPort.findAll(List.of(node)).orElseThrow().message();

            assertThat(message)
                    .startsWith(
                            "port %s, for Raft of node-2, is taken: process %s ("
                                    .formatted(taken.getLocalPort(), ProcessHandle.current().pid()))
                    .endsWith("; stop that process, or choose other ports with PROGLOG_PORT");
        }
    }

    @Test
    void acceptsFreePorts() {
        assertThat(
                        TakenPort.findAll(
                                List.of(
                                        new LocalNode(
                                                Path.of("cluster"),
                                                0,
                                                FreePorts.row(10).getFirst()))))
                .isEmpty();
    }
}
