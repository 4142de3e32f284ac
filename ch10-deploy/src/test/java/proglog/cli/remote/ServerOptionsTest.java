package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.LocalClusters;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.Terminal;

final class ServerOptionsTest {

    private final Map<String, String> environment = new HashMap<>();

    @TempDir private Path folder;
    private Closeable lock = () -> {};

    @Command
    private static final class Asking {

        @Mixin private final ServerOptions server;

        Asking(CommandContext context) {
            server = new ServerOptions(context);
        }
    }

    @BeforeEach
    void keepsToTheFolder() {
        environment.put("PROGLOG_CLUSTER_DIR", folder.toString());
    }

    @AfterEach
    void unlock() throws IOException {
        lock.close();
    }

    @Test
    void callsThisMachineInPlaintextByDefault() throws IOException {
        assertThat(target())
                .isEqualTo(new Target("127.0.0.1:8400", Optional.empty(), Optional.empty()));
    }

    @Test
    void callsTheLocalClusterOnceANodeOfItRuns() throws IOException {
        runningCluster();

        assertThat(target())
                .isEqualTo(
                        new Target(
                                "proglog:///127.0.0.1:9400,127.0.0.1:9410",
                                Optional.of(folder.resolve("certs")),
                                Optional.empty()));
        assertThat(target().isCluster()).isTrue();
    }

    @Test
    void usesTheLocalClustersCertificatesForItsNodes() throws IOException {
        runningCluster();

        assertThat(target("--addr", "127.0.0.1:9410").certificates())
                .contains(folder.resolve("certs"));
        assertThat(target("--addr", "127.0.0.1:9999").certificates()).isEmpty();
    }

    @Test
    void sendsHeadersToOneServerOnly() throws IOException {
        assertThat(target("--addr", "elsewhere:1", "--header", "a: b").isCluster()).isFalse();
        assertThatThrownBy(() -> target("--addr", "proglog:///elsewhere:1", "--header", "a: b"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("--header is for one server, not for proglog:///elsewhere:1");
    }

    @Test
    void optionsOverrideTheEnvironment() throws IOException {
        runningCluster();
        environment.put("PROGLOG_ADDR", "elsewhere:1");
        environment.put("PROGLOG_CERTS", "mine");

        assertThat(target("--as", "nobody"))
                .isEqualTo(
                        new Target(
                                "elsewhere:1",
                                Optional.of(Path.of("mine")),
                                Optional.of("nobody")));
        assertThat(target("--addr", "proglog:///a:1", "--certs", "x").address())
                .isEqualTo("proglog:///a:1");
    }

    @Test
    void rejectsANameWithoutCertificates() {
        assertThatThrownBy(() -> target("--as", "root").connect())
                .hasMessage("--as needs --certs: a plaintext client has no identity");
    }

    // This process locks the first node's pid file.
    private void runningCluster() throws IOException {
        ClusterDirectory cluster = new ClusterDirectory(folder);
        cluster.write(LocalClusters.plan(2, 9400));
        lock = LocalClusters.lockPidFile(cluster.nodes().getFirst());
    }

    private Target target(String... arguments) throws IOException {
        Terminal silent =
                new Terminal(InputStream.nullInputStream(), OutputStream.nullOutputStream());
        Asking asking = new Asking(new CommandContext(environment, silent));
        new CommandLine(asking).parseArgs(arguments);
        return asking.server.target();
    }
}
