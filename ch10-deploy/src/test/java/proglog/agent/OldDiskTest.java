package proglog.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;

/// Node b starts from an old copy of its disk while c lags and a is down. So only a has some
/// acknowledged records, and the cluster goes on without them.
@Tag("cluster")
@Timeout(300)
final class OldDiskTest {

    @TempDir private Path folder;

    @Test
    @Tag("long")
    void theLastCopyOfAcknowledgedRecordsIsSetAsideAndItsNodeRejoins() throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.startThree();
            LogInfo orders;
            LogInfo forgotten;
            try (Proglog client = agents.connect("root")) {
                client.logs().create("orders").append(Message.of("old"));
                orders = TestPartitions.awaitWhole(client, "orders", 3);
                agents.stop("c");
                agents.stop("b");
                copy(folder.resolve("node-b"), folder.resolve("old-b"));
                agents.start("b");
                agents.awaitAll(agents.append(agents.leader(), "only in the default log") + 1);
                client.log("orders").append(Message.of("only in orders"));
                client.logs().create("forgotten").append(Message.of("only in forgotten"));
                forgotten = client.logs().describe("forgotten");
                Background.until(
                        () -> agents.admin("a", "/logs/orders/records/1").statusCode() == 200);
            }
            Path ordersOnA = TestPartitions.directory(agents, "a", orders);
            Path forgottenOnA = TestPartitions.directory(agents, "a", forgotten);
            agents.stop("b");
            agents.stop("a");

            agents.settings("b").put(Setting.DATA_DIR, folder.resolve("old-b").toString());
            agents.settings("b").put(Setting.START_JOIN_ADDRS, gossip(agents, "c"));
            agents.settings("a").put(Setting.START_JOIN_ADDRS, gossip(agents, "c"));
            agents.launch("b");
            agents.start("c");
            try (Proglog client = agents.connect("root")) {
                outgrowTheLogsOfA(agents, client);
                Agent ending = agents.launch("a");
                Background.until(() -> ending.failure().isDone());
                assertThat(ending.failure().join()).contains("conflicts with");
                agents.stop("a");
                agents.start("a");

                Background.until(() -> Files.exists(Path.of(ordersOnA + ".conflict-1")));
                Background.until(() -> Files.exists(Path.of(forgottenOnA + ".conflict-1")));
                TestPartitions.awaitWhole(client, "orders", 3);
                assertThat(TestPartitions.values(client.log("orders")))
                        .startsWith("old", "new")
                        .hasSize(31);
            }
            assertThat(stored(folder.resolve("node-a/conflict-1")))
                    .contains("only in the default log");
            assertThat(stored(Path.of(ordersOnA + ".conflict-1"))).contains("only in orders");
            assertThat(stored(Path.of(forgottenOnA + ".conflict-1"))).contains("only in forgotten");
        }
    }

    // Else a might win an election.
    private static void outgrowTheLogsOfA(TestAgents agents, Proglog client) {
        for (int i = 0; i < 30; i++) {
            client.log("orders").append(Message.of("new"));
            agents.append(agents.leader(), "new");
        }
    }

    private static String gossip(TestAgents agents, String node) {
        return "127.0.0.1:" + agents.settings(node).get(Setting.GOSSIP_PORT);
    }

    private static String stored(Path aside) throws IOException {
        return Files.readString(aside.resolve("log/00000000000000000001.store"), ISO_8859_1);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
