package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;

/// Partitions when nodes leave, and when a move is taken back.
@Tag("cluster")
@Timeout(300)
final class ShrinkingTest {

    private static final List<String> LOGS = List.of("l0", "l1", "l2");

    @TempDir private Path folder;

    @Test
    @Tag("long")
    void aLogGrowsToThreeNodesAndShrinksToOne() throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.start("a");
            try (Proglog client = agents.connect("root")) {
                client.logs().create("orders").append(Message.of("kept"));
                for (String node : List.of("b", "c")) {
                    agents.settings(node).put(Setting.LEAVE_ON_STOP, "true");
                    agents.launch(node);
                    Background.until(() -> agents.isReady(node));
                    assertThat(
                                    TestPartitions.copy(client.logs().describe("orders"), node)
                                            .getRole())
                            .isEqualTo(CopyInfo.Role.ROLE_VOTER);
                }

                agents.stop("c");
                assertThat(TestPartitions.nodes(TestPartitions.awaitWhole(client, "orders", 2)))
                        .containsExactly("a", "b");
                agents.stop("b");

                TestPartitions.awaitWhole(client, "orders", 1);
                client.log("orders").append(Message.of("alone"));
                assertThat(TestPartitions.values(client.log("orders")))
                        .containsExactly("kept", "alone");
            }
        }
    }

    @Tag("slow")
    @Test
    void oneOfFiveNodesStopsAndAnotherLeaves() throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            var _ = agents.settings("a"); // the first node bootstraps
            agents.settings("b").put(Setting.LEAVE_ON_STOP, "true");
            agents.startThree();
            try (Proglog client = agents.connect("root")) {
                LOGS.forEach(name -> client.logs().create(name).append(Message.of(name)));
                LOGS.forEach(name -> TestPartitions.awaitWhole(client, name, 3));
                agents.start("d");
                agents.start("e");
                Background.until(() -> agents.isReady("d") && agents.isReady("e"));

                agents.stop("c");
                Background.until(() ->
                        agents.admin("b", "/health/ready")
                                .body()
                                .contains("if this node stops: l0, l1, l2"));
                agents.stop("b");

                for (String name : LOGS) {
                    client.log(name).append(Message.of("later"));
                    client.logs().move(name, "c", Optional.empty());
                    assertThat(TestPartitions.nodes(TestPartitions.awaitWhole(client, name, 3)))
                            .containsExactly("a", "d", "e");
                    assertThat(TestPartitions.values(client.log(name)))
                            .containsExactly(name, "later");
                }
            }
        }
    }

    @Tag("slow")
    @Test
    void aMoveIsTakenBackFromATargetThatIsSlowOrDown() throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            for (String node : List.of("a", "b", "c", "d")) {
                agents.settings(node).put(Setting.CATCH_UP_RATE, "10MiB");
            }
            agents.startThree();
            try (Proglog client = agents.connect("root")) {
                var log = client.logs().create("orders");
                for (int i = 0; i < 300; i++) {
                    log.append(Message.of(Bytes.wrap(new byte[500_000])));
                }
                agents.start("d");
                Background.until(() -> agents.isReady("d"));

                for (boolean stops : List.of(false, true)) {
                    client.logs().move("orders", "c", Optional.of("d"));
                    LogInfo moving =
                            TestPartitions.await(
                                    client,
                                    "orders",
                                    now -> TestPartitions.copy(now, "d").getNext() > 0);
                    assertThat(TestPartitions.copy(moving, "d").getProblem())
                            .contains("catching up");
                    assertThat(agents.isReady("d")).as("the target stays ready").isTrue();
                    if (stops) {
                        agents.stop("d");
                    }

                    client.logs().move("orders", "d", Optional.of("c"));

                    assertThat(TestPartitions.nodes(TestPartitions.awaitWhole(client, "orders", 3)))
                            .containsExactly("a", "b", "c");
                }
                agents.stop("a");
                assertThat(log.append(Message.of("later"))).isEqualTo(300);
            }
        }
    }
}
