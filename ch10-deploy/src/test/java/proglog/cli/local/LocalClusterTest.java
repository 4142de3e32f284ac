package proglog.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.cli.TestCli;
import proglog.cli.node.LocalNode;
import proglog.cli.node.RunningNode;

/// Real processes, each with everything in it.
@Tag("cluster")
final class LocalClusterTest {

    private static final int BYTES = 3 * 1024 * 1024;
    private static final long SEED = 10;

    @TempDir private Path folder;

    @Test
    @Tag("long")
    void servesEveryCommandWithOneNode() throws IOException {
        try (TestCli cli = TestCli.withQuickNodes(folder)) {
            assertThat(cli.run("up", "1").exitCode()).isZero();
            assertThat(cli.run("up", "1").printed()).contains("already");
            List<RunningNode> nodes = RunningNode.findAll(cli.directory().nodes());
            byte[] text = Arrays.copyOfRange(lines(), BYTES - 100_000, BYTES);

            assertThat(cli.run(new ByteArrayInputStream(text), "produce").exitCode()).isZero();

            assertThat(cli.run("consume").records().getBytes(StandardCharsets.ISO_8859_1))
                    .isEqualTo(text);
            servesConsumersAndBackups(cli);
            deletesAPosition(cli);
            keepsKeysInAPartition(cli);
            managesAPartition(cli, "node-0");
            assertThat(cli.run("down").exitCode()).isZero();
            assertThat(nodes).hasSize(1).noneMatch(node -> node.process().isAlive());
        }
        assertThat(folder.resolve("cluster").toFile().list()).containsExactly("lock");
    }

    // It runs alone: beside other tests, four cold JVMs may need longer for the first append than
    // the 30 seconds that a producer gives it.
    @Test
    @Tag("slow")
    @Tag("minutes")
    @Timeout(300)
    void keepsAllRecordsWhenItsLeaderIsKilled() throws IOException, InterruptedException {
        Path cluster = folder.resolve("cluster");
        try (TestCli cli = TestCli.withQuickNodes(folder)) {
            assertThat(cli.run("up"))
                    .satisfies(up -> assertThat(up.exitCode()).as(up.printed()).isZero())
                    .satisfies(up -> assertThat(up.printed()).startsWith("3 nodes are up; node-"));
            List<RunningNode> nodes = RunningNode.findAll(cli.directory().nodes());
            assertThat(nodes).hasSize(3);
            assertThat(cli.run("up").printed()).startsWith("3 nodes are up already\n");

            byte[] text = lines();
            LocalNode killed;
            try (PipedOutputStream into = new PipedOutputStream();
                    PipedInputStream in = new PipedInputStream(into, 1024 * 1024);
                    var produced =
                            Background.start(() ->
                                    cli.run(in, "produce", "-D", "\\n", "--output", "ranges"))) {
                into.write(text, 0, BYTES / 2);
                killed = leaderWithRecords(cli, produced);
                assertThat(cli.run("kill", killed.name()).exitCode()).isZero();
                into.write(text, BYTES / 2, BYTES / 2);
                into.close();
                assertThat(produced.result().printed()).matches("\\[0, \\d+\\)\n");
            }
            String consumed = cli.run("consume").records();
            assertThat(Arrays.equals(consumed.getBytes(StandardCharsets.ISO_8859_1), text))
                    .as("the same")
                    .isTrue();

            servesConsumersAndBackups(cli);
            assertThat(cli.run("status")).extracting(TestCli.Result::exitCode).isEqualTo(1);
            assertThat(cli.run("start", killed.name()).exitCode()).isZero();
            Background.until(() -> cli.run("status").exitCode() == 0);
            deletesAPosition(cli);
            keepsKeysInAPartition(cli);
            managesAPartition(cli, "node-0, node-1, node-2");

            nodes = RunningNode.findAll(cli.directory().nodes());
            assertThat(cli.run("down").exitCode()).isZero();
            assertThat(nodes).hasSize(3).noneMatch(node -> node.process().isAlive());
            assertThat(RunningNode.findAll(cli.directory().nodes())).isEmpty();
        }
        assertThat(cluster.toFile().list()).containsExactly("lock");
    }

    @Test
    @Tag("slow")
    @Tag("minutes")
    @Timeout(600)
    void growsByANodeAndShrinksAgain() throws IOException {
        try (TestCli cli = TestCli.withQuickNodes(folder)) {
            assertThat(cli.run("up", "--zones", "a,b,c").exitCode()).isZero();
            assertThat(cli.run("topic", "create", "orders", "--partitions", "4").exitCode())
                    .isZero();
            assertThat(cli.run("up", "4").printed()).contains("./proglog rebalance");
            assertThat(cli.run("status").printed()).containsPattern("node-3 .* a\n");

            assertThat(cli.run("rebalance").printed()).containsPattern("node-3 +a +0 -> 2 ");
            assertThat(cli.run("rebalance", "--yes").printed()).endsWith("is balanced\n");
            assertThat(cli.run("rebalance").printed()).endsWith("nothing to do\n");

            assertThat(cli.run("kill", "3").exitCode()).isZero();
            assertThat(cli.run("rebalance", "--yes").printed()).contains("node-3 is down");
            Background.until(() ->
                    cli.run("servers").printed().matches("id.*\n(node-[012].*\n){3}format 9\n"));
            assertThat(cli.run("up", "3").printed()).contains("rebalance --without <node> --yes");
            assertThat(cli.run("rebalance", "--yes", "--without", "node-3").exitCode()).isZero();
            assertThat(cli.run("kill", "2").exitCode()).isZero();
            assertThat(cli.run("start", "2").printed()).contains("node-2 is up");
            assertThat(cli.run("up", "3").printed()).startsWith("3 nodes are up");
            assertThat(cli.directory().nodes()).hasSize(3);
        }
    }

    private void servesConsumersAndBackups(TestCli cli) throws IOException {
        followsItsConsumers(cli);
        refusesPositionsThatCannotBeMeant(cli);
        escapesTheNamesOfConsumers(cli);
        savesNoPositionPastWhatItPrinted(cli);
        appendsNothingAfterARefusedLine(cli);
        assertThat(cli.run("backup", "--to", folder.resolve("backup").toString()).printed())
                .startsWith("wrote ");
        Path piped = folder.resolve("piped");
        Files.writeString(
                piped, cli.run("backup", "--to", "-").records(), StandardCharsets.ISO_8859_1);
        assertThat(cli.run("backup", "--verify", piped.toString()).printed())
                .contains("can be restored");
    }

    private static void followsItsConsumers(TestCli cli) {
        assertThat(cli.run("consume", "--name", "billing", "--count", "2").exitCode()).isZero();
        String end = cli.run("offsets").printed().replaceAll("\\[0, |\\)\n", "");
        long next = Long.parseLong(end);

        assertThat(cli.run("positions").printed())
                .matches(
                        "consumer  position  lag +owner\nbilling   2         %s +root\n"
                                .formatted(next - 2));
        assertThat(cli.run("positions", "billing", "--reset", "next").printed())
                .containsPattern("billing +%s +0 +root\n".formatted(next));
        assertThat(cli.run("positions", "bill").printed())
                .isEqualTo("proglog: no consumer 'bill' has saved a position\n");
        assertThat(cli.run("positions", "billing", "--reset", "soon").exitCode()).isEqualTo(2);
    }

    private static void refusesPositionsThatCannotBeMeant(TestCli cli) {
        String before = cli.run("positions").printed();

        assertThat(cli.run("positions", "billing", "--reset", "20261120").exitCode()).isEqualTo(5);
        assertThat(cli.run("positions", "billing", "--reset", "2999-01-01").exitCode())
                .isEqualTo(2);
        assertThat(cli.run("positions").printed()).isEqualTo(before);
    }

    private static void escapesTheNamesOfConsumers(TestCli cli) {
        assertThat(cli.run("consume", "--name", "x\n\033y", "--count", "1").exitCode()).isZero();

        assertThat(cli.run("positions", "x\\u{a}\\u{1b}y").printed())
                .hasLineCount(2)
                .contains("x\\u{a}\\u{1b}y  1 ");
    }

    private static void savesNoPositionPastWhatItPrinted(TestCli cli) throws IOException {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();

        assertThat(cli.exitCode(closed, "consume", "--name", "lost")).isEqualTo(1);
        assertThat(cli.run("positions", "lost").exitCode()).isEqualTo(2);
    }

    private static void appendsNothingAfterARefusedLine(TestCli cli) {
        byte[] text =
                ("a\n" + "x".repeat(17 << 20) + "\nb".repeat(50_000))
                        .getBytes(StandardCharsets.US_ASCII);

        assertThat(cli.run(new ByteArrayInputStream(text), "produce").exitCode()).isEqualTo(2);
        assertThat(cli.run("consume", "--tail", "1").records()).isEqualTo("a\n");
    }

    private static void deletesAPosition(TestCli cli) {
        assertThat(cli.run("positions", "billing", "--delete").exitCode()).isZero();

        assertThat(cli.run("positions").printed()).doesNotContain("billing");
    }

    private static void keepsKeysInAPartition(TestCli cli) {
        assertThat(cli.run("consume", "--log", "orders").printed()).contains("topic create orders");
        assertThat(cli.run("topic", "create", "orders", "--retain-age", "1 week").printed())
                .isEqualTo("created orders with 1 partition\n");
        var lines =
                new ByteArrayInputStream("4711\tpen\tred\nink\n".getBytes(StandardCharsets.UTF_8));

        assertThat(
                        cli.run(lines, "produce", "--log", "orders", "-K", "\\t", "-H", "by=a=b")
                                .printed())
                .isEqualTo("0\n1\n");

        assertThat(
                        cli.run("consume", "--log", "orders", "--name", "n", "-f", "%k|%h|%s\\n")
                                .records())
                .isEqualTo("4711|by=a=b|pen\tred\n|by=a=b|ink\n");
        assertThat(cli.run("positions", "--log", "orders").printed()).containsPattern("n +2 +0");
        assertThat(cli.run("offsets", "--log", "orders").printed()).isEqualTo("[0, 2)\n");
        assertThat(cli.run("produce", "--key", "k").printed()).contains("add --log");
    }

    private static void managesAPartition(TestCli cli, String replicas) {
        assertThat(cli.run("topic", "create", "orders").exitCode()).isEqualTo(2);
        assertThat(cli.run("topic", "create", "orders", "--if-absent").exitCode()).isZero();
        assertThat(cli.run("log", "list").printed()).contains("[0, 2)", replicas);
        assertThat(cli.run("log", "move", "--from", "node-0").printed())
                .contains("add a node first");
        assertThat(cli.run("topic", "configure", "orders", "--retain-bytes", "1.5GiB").printed())
                .isEqualTo("orders keeps records up to 1.5 GiB, and for 7d\n");

        assertThat(cli.run("topic", "delete", "orders").printed()).contains("add --yes");
        assertThat(cli.run("topic", "delete", "orders", "--yes").printed())
                .isEqualTo("deleted orders\n");
    }

    // A consumer waits at no cost. To poll the metrics meanwhile would keep a processor busy, which
    // the cold nodes and the producer need for their first append.
    private static LocalNode leaderWithRecords(TestCli cli, Background<TestCli.Result> produced)
            throws IOException, InterruptedException {
        List<LocalNode> nodes = cli.directory().nodes();
        List<LocalNode> leaders = new ArrayList<>();
        try (var first = Background.start(() -> cli.run("consume", "--follow", "--count", "1"))) {
            assertThat(first.result().exitCode()).as(first.result().printed()).isZero();
            Background.until(() ->
                    leaders.addAll(
                            nodes.stream().filter(LocalClusterTest::leadsWithRecords).toList()));
            return leaders.getFirst();
        } catch (AssertionError none) {
            StringBuilder story = new StringBuilder("no leader has records; produce: ");
            story.append(produced.hasEnded() ? produced.result().printed() : "still runs\n");
            story.append(cli.run("status").printed());
            nodes.forEach(node -> story.append(cli.run("logs", node.name(), "-n", "12").printed()));
            throw new AssertionError(story.toString(), none);
        }
    }

    private static boolean leadsWithRecords(LocalNode node) {
        return NodeMetrics.of(node)
                .filter(NodeMetrics::leads)
                .filter(metrics -> !metrics.offsets().equals("[0, 0)"))
                .isPresent();
    }

    // Of all lengths, of any bytes.
    private static byte[] lines() {
        byte[] text = new byte[BYTES];
        new Random(SEED).nextBytes(text);
        text[BYTES - 1] = '\n';
        return text;
    }
}
