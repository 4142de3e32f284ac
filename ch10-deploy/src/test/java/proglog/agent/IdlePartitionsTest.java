package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.Retention;

/// Partitions that have become quiescent on all their nodes.
@Tag("cluster")
@Tag("slow") // each partition has to be idle for some seconds, several times
@Timeout(300)
final class IdlePartitionsTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final List<String> PARTITIONS = List.of("orders", "orders:1", "orders:2");

    @TempDir private Path folder;

    private static void awaitRest(TestAgents agents, List<String> nodes) {
        Background.until(() ->
                nodes.stream()
                        .allMatch(node ->
                                agents.admin(node, "/metrics")
                                        .body()
                                        .lines()
                                        .anyMatch("proglog_logs_copies_awake 0.0"::equals)));
    }

    @Test
    void areRepairedWithoutAClient() throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.startThree();
            try (Proglog client = agents.connect("root")) {
                client.logs().create("orders", Retention.getDefaultInstance(), 3);
                PARTITIONS.forEach(name -> client.log(name).append(Message.of("first")));
                awaitRest(agents, NODES);
                LogInfo led = client.logs().describe("orders:1");
                assertThat(bytes(TestPartitions.directory(agents, "a", led))).isLessThan(100 << 10);

                String lost = led.getLeader();
                List<String> others = NODES.stream().filter(node -> !node.equals(lost)).toList();
                agents.stop(lost);
                TestPartitions.await(client, "orders:1", now -> others.contains(now.getLeader()));
                awaitRest(agents, others);
                client.log("orders:1").append(Message.of("while it is down"));
                awaitRest(agents, others);

                agents.settings(lost).remove(Setting.BOOTSTRAP);
                agents.settings(lost)
                        .put(
                                Setting.START_JOIN_ADDRS,
                                "127.0.0.1:"
                                        + agents.settings(others.getFirst())
                                                .get(Setting.GOSSIP_PORT));
                agents.settings(lost).put(Setting.DATA_DIR, folder.resolve("new-disk").toString());
                agents.launch(lost);
                PARTITIONS.forEach(name -> TestPartitions.awaitWhole(client, name, 3));
                TestPartitions.awaitLedBy(client, "orders:1", lost);
                awaitRest(agents, NODES);
                assertThat(NODES).allMatch(agents::isReady);
                assertThat(TestPartitions.values(client.log("orders:1")))
                        .containsExactly("first", "while it is down");
            }
        }
    }

    // Raft's own timer would take over seven election timeouts, which is longer than a test waits.
    @Test
    void loseALeaderThatReachesNoFollower() throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            NODES.forEach(node -> agents.settings(node).put(Setting.ELECTION_TIMEOUT, "15s"));
            agents.startThree();
            String leader;
            try (Proglog client = agents.connect("root")) {
                client.logs().create("orders").append(Message.of("first"));
                awaitRest(agents, NODES);
                leader = client.logs().describe("orders").getLeader();
            }
            BooleanSupplier leads =
                    () ->
                            agents.admin(leader, "/metrics")
                                    .body()
                                    .lines()
                                    .anyMatch(line -> line.matches("proglog_logs_leading.* 1.0"));
            Background.until(leads);

            NODES.stream().filter(node -> !node.equals(leader)).forEach(agents::stop);

            Background.until(() -> !leads.getAsBoolean());
        }
    }

    // The index is a sparse file.
    private static long bytes(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> !file.toString().endsWith(".index"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    @Test
    void stillExpireAndCompactTheirRecords() throws IOException {
        String late = Long.toString(Duration.ofSeconds(20).toMillis());
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.startThree();
            try (Proglog client = agents.connect("root")) {
                Retention usual = Retention.getDefaultInstance();
                NamedLog expiring =
                        client.logs().create("expiring", usual, 1, Map.of("retention.ms", late));
                NamedLog compacted =
                        client.logs()
                                .create(
                                        "compacted",
                                        usual,
                                        1,
                                        Map.of(
                                                "cleanup.policy",
                                                "compact",
                                                "max.compaction.lag.ms",
                                                late));
                expiring.append(Message.of("old"));
                compacted.append(
                        List.of(Message.of("old").withKey("k"), Message.of("new").withKey("k")));
                awaitRest(agents, NODES);

                // A description wakes no partition.
                TestPartitions.await(client, "expiring", now -> now.getFirst() == 1);
                LogInfo info = client.logs().describe("compacted");
                for (String node : NODES) {
                    Path part = agents.replicaLog(node, info.getId()).resolve("compacted");
                    Background.until(() -> Files.exists(part));
                }
                awaitRest(agents, NODES);
            }
        }
    }
}
