package proglog.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.cli.TestCli;
import proglog.cli.node.ClusterPlan;
import proglog.cli.node.LocalClusters;
import proglog.cli.node.LocalNode;
import proglog.cli.node.RunningNode;

/// The commands of the local cluster without a running node.
final class LocalCommandsTest {

    @TempDir private Path folder;
    private TestCli cli;

    @BeforeEach
    void begin() throws IOException {
        cli = TestCli.in(folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "kill 0", "start 0", "logs 0"})
    void explainHowToCreateACluster(String command) {
        assertThat(cli.run(command.split(" ")))
                .isEqualTo(
                        ended(
                                1,
                                "no cluster in %s; create one with ./proglog up"
                                        .formatted(folder)));
    }

    @ParameterizedTest
    @CsvSource({"kill,3", "start,-1", "logs,node-3", "kill,''"})
    void nameTheNodesThereAre(String command, String node) throws IOException {
        cli.directory().write(LocalClusters.plan(3, 9400));

        assertThat(cli.run(command, node))
                .isEqualTo(ended(2, "no node '%s'; there are 0 to 2".formatted(node)));
    }

    @Test
    void rejectKillingAStoppedNode() throws IOException {
        cli.directory().write(LocalClusters.plan(3, 9400));

        assertThat(cli.run("kill", "1")).isEqualTo(ended(1, "node-1 is not running"));
    }

    @ParameterizedTest
    @CsvSource({
        "0,'a local cluster has 1 to 9 nodes, not 0'",
        "10,'a local cluster has 1 to 9 nodes, not 10'"
    })
    void rejectInvalidNumbersOfNodes(String nodes, String reason) {
        assertThat(cli.run("up", nodes)).isEqualTo(ended(2, reason));
    }

    @Test
    void rejectPortsThatOverflow() {
        assertThat(cli.with("PROGLOG_PORT", "2147483647").run("up").printed())
                .contains("need ports up to 2147483677");
    }

    @ParameterizedTest
    @CsvSource({
        "PROGLOG_DATA_DIR, data, PROGLOG_CLUSTER_DIR",
        "PROGLOG_ACL_POLICY_FILE, policy.csv, ./proglog serve",
        "PROGLOG_ADMIN_PORT, 1, PROGLOG_PORT",
        "PROGLOG_CATCH_UP_RATE, 1MiB, 10MiB or more",
        "PROGLOG_RETAIN_AEG, 1h, PROGLOG_RETAIN_AGE"
    })
    void rejectAVariableThatNoNodeWouldFollow(String variable, String value, String advice)
            throws IOException {
        TestCli.Result up = cli.with(variable, value).run("up");

        assertThat(up.exitCode()).isEqualTo(2);
        assertThat(up.printed()).contains(variable, advice);
        assertThat(cli.directory().plan()).isEmpty();
    }

    @Test
    void writeAVariableIntoTheSettingsOfEachNode() throws IOException {
        TestCli with =
                cli.with("PROGLOG_ADMIN_TRUST_LOCAL", "false")
                        .with("PROGLOG_KAFKA_SETTINGS", "num.partitions=3")
                        .with("PROGLOG_ADMIN_PORT", String.valueOf(cli.port() + 3));
        try (var _ = new ServerSocket(cli.port(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(with.run("up").printed()).contains("is taken"); // so that no node starts
            assertThat(with.run("start", "0").printed()).contains("is taken");
        }

        ClusterPlan plan = cli.directory().plan().orElseThrow();
        assertThat(plan.yaml(cli.directory().nodes().getLast()).lines())
                .contains("admin-trust-local: 'false'", "kafka-settings: 'num.partitions=3'");
    }

    @ParameterizedTest
    @CsvSource({"PROGLOG_RETAIN_AGE, 1h", "PROGLOG_ENGINE, atomix", "PROGLOG_DATA_DIR, data"})
    void startNoNodeWithAnotherSettingThanItsClusters(String variable, String value)
            throws IOException {
        cli.directory().write(LocalClusters.plan(1, cli.port()));

        TestCli.Result start = cli.with(variable, value).run("start", "0");

        assertThat(start.exitCode()).isEqualTo(2);
        assertThat(start.printed()).contains(variable + " is rejected");
    }

    @Test
    void rejectInvalidSettings() {
        assertThat(cli.with("PROGLOG_ELECTION_TIMEOUT", "soon").run("up"))
                .isEqualTo(
                        ended(
                                2,
                                "PROGLOG_ELECTION_TIMEOUT is 'soon', must be a duration, such as"
                                        + " 250ms, 10s, 5m, 12h or 7d"));
    }

    @ParameterizedTest
    @CsvSource({"--from,7", "--since,2026-11-20T08:00:00Z", "--tail,3"})
    void rejectTwoStartPositions(String option, String place) {
        assertThat(
                        cli.run(
                                "consume",
                                "--addr=proglog:///127.0.0.1:1",
                                "--name=billing",
                                option,
                                place))
                .isEqualTo(
                        ended(
                                2,
                                "--name, --from, --since and --tail all set the start: use only"
                                        + " one"));
    }

    @Test
    void rejectFewerNodesThanExist() throws IOException {
        cli.directory().write(LocalClusters.plan(3, cli.port()));

        assertThat(cli.run("up", "1"))
                .isEqualTo(
                        ended(
                                2,
                                "%s has a cluster of 3 nodes from port %s on; to have only 1, delete it first: ./proglog down --delete"
                                        .formatted(folder, cli.port())));
    }

    @Test
    void rejectAZoneWithASpace() {
        assertThat(cli.run("up", "--zones", "a,b c").printed()).contains("a zone is 'a,b c'");
    }

    @Test
    void startNoNodeIfAPortIsInUse() throws IOException {
        int port = cli.port() + 12;
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            TestCli.Result up = cli.run("up");

            assertThat(up.exitCode()).isEqualTo(1);
            assertThat(up.printed())
                    .startsWith("proglog: port %s, for Raft of node-1, is taken: ".formatted(port))
                    .hasLineCount(1);
        }
        assertThat(RunningNode.findAll(cli.directory().nodes())).isEmpty();
    }

    @Test
    void printTheLastLinesOfANode() throws IOException {
        cli.directory().write(LocalClusters.plan(3, 9400));
        LocalNode node = cli.directory().nodes().get(1);
        Files.createDirectories(node.folder());
        Files.writeString(node.log(), "one\ntwo\nthree\n");

        assertThat(cli.run("logs", "1").printed()).isEqualTo("one\ntwo\nthree\n");
        assertThat(cli.run("logs", "1", "-n", "2").printed()).isEqualTo("two\nthree\n");
        assertThat(cli.run("logs", "1", "-n", "0").printed()).isEmpty();
        assertThat(cli.run("logs", "1", "-n", "-2").exitCode()).isEqualTo(2);
    }

    @Test
    void stopWithoutARunningNode() throws IOException {
        cli.directory().write(LocalClusters.plan(1, 9400));

        assertThat(cli.run("down"))
                .extracting(TestCli.Result::exitCode, TestCli.Result::printed)
                .containsExactly(0, "no node was running; data stays in %s\n".formatted(folder));
    }

    @Test
    void printALineThatHasNotEndedYet() throws IOException {
        cli.directory().write(LocalClusters.plan(1, 9400));
        LocalNode node = cli.directory().nodes().getFirst();
        assertThat(cli.run("logs", "0")).isEqualTo(ended(1, "node-0 has no server log yet"));
        Files.createDirectories(node.folder());
        Files.writeString(node.log(), "\none\nt");

        assertThat(cli.run("logs", "node-0", "-n", "1").printed()).isEqualTo("t");
        assertThat(cli.run("logs", "node-0", "-n", "2").printed()).isEqualTo("one\nt");
    }

    @Test
    void followTheServerLogUntilTheOutputFails() throws IOException, InterruptedException {
        cli.directory().write(LocalClusters.plan(1, 9400));
        LocalNode node = cli.directory().nodes().getFirst();
        Files.createDirectories(node.folder());
        Files.writeString(node.log(), "1");
        CountDownLatch read = new CountDownLatch(1);
        OutputStream full =
                new OutputStream() {
                    @Override
                    public void write(int character) throws IOException {
                        if (character != '1') {
                            throw new IOException("No space left on device");
                        }
                        read.countDown();
                    }
                };

        try (var following =
                Background.start(
                        () -> cli.exitCode(new BufferedOutputStream(full), "logs", "0", "-f"))) {
            read.await();
            Files.writeString(node.log(), "2", StandardOpenOption.APPEND);

            assertThat(following.result()).isOne();
        }
    }

    @Test
    void sayWhichNodeLeads() {
        assertThat(LocalCommand.describeLeader(Optional.of("node-1"))).isEqualTo("node-1 leads");
    }

    private static TestCli.Result ended(int exitCode, String reason) {
        return new TestCli.Result(exitCode, "proglog: " + reason + "\n", "");
    }
}
