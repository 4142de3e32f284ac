package proglog.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import proglog.cli.TestCli;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.Parts;
import proglog.grpc.cli.Terminal;

@Tag("seconds")
final class FaultCommandTest {

    private final TestCli cli;

    FaultCommandTest(@TempDir Path scratch) throws IOException {
        cli = TestCli.withQuickNodes(scratch);
    }

    private TestCli.Result fault(String words) {
        return cli.run(("fault " + words + " --addr 127.0.0.1:" + cli.port()).split(" ", -1));
    }

    @Test
    void addsListsAndRemovesTheRulesOfDev() throws Exception {
        assertThat(fault("list").printed()).contains("start ./proglog dev");
        DevCommand dev = new DevCommand(new CommandContext(Map.of(), Terminal.system()));
        PrintWriter quiet = new PrintWriter(Writer.nullWriter());
        int port = cli.port() + 5;
        new CommandLine(dev)
                .setOut(quiet)
                .setErr(quiet)
                .parseArgs("--port=" + port, "--rpc-port=" + cli.port());
        try (Parts parts = new Parts()) {
            var _ = dev.start(parts);

            assertThat(fault("add Metadata --client-id mine --delay 1ms --always").printed())
                    .containsPattern("1 +Metadata +any +any +mine +delay 1 ms +always +0");
            assertThat(fault("add DescribeCluster --disconnect").exitCode()).isZero();
            assertThat(fault("add OffsetCommit -t orders -p 2 -g billing --disconnect").printed())
                    .containsPattern("3 +OffsetCommit +orders-2 +billing +any +disconnect");
            assertThat(fault("add Heartbeat -t orders --lose-response").printed())
                    .contains("no list of topics");
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", "localhost:" + port))) {
                assertThat(admin.describeCluster().nodes().get()).hasSize(1);
            }

            assertThat(fault("remove 2").printed())
                    .containsPattern("2 +DescribeCluster +any +any +any +disconnect +1 +1");
            assertThat(fault("remove 2").printed()).contains("no such rule");
            assertThat(fault("list").printed())
                    .contains("Metadata")
                    .doesNotContain("DescribeCluster");
            assertThat(fault("remove").exitCode()).isZero();
            assertThat(fault("list").printed().lines()).hasSize(1);
        }
    }

    @Test
    @Tag("long")
    void aNodeOfServeHasNoRules() {
        try {
            assertThat(cli.run("up", "1").exitCode()).isZero();

            assertThat(fault("add Produce --disconnect").printed())
                    .contains("only ./proglog dev has them");
            assertThat(fault("list").exitCode()).isOne();
        } finally {
            var _ = cli.run("down", "--delete");
        }
    }
}
