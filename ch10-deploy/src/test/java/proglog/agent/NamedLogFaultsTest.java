package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.cli.TestCommands;
import proglog.consensus.ReplicatedNode;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;
import proglog.observability.Telemetry;
import proglog.security.MutualTls;
import proglog.v1.GetServersRequest;
import proglog.v1.GetServersResponse;
import proglog.v1.LogGrpc;
import proglog.v1.Server;

/// Partitions when disks, nodes and whole clusters are lost.
@Tag("cluster")
@Timeout(300)
final class NamedLogFaultsTest {

    @TempDir private Path folder;
    private TestAgents agents;

    @BeforeEach
    void prepare() {
        agents = TestAgents.in(folder);
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    // If b voted, c would lead without the record that only a and b have had.
    @Test
    @Tag("long")
    void aCopyThatHasLostItsFilesDoesNotVoteBeforeItHasRejoined() throws IOException {
        agents.startThree();
        try (Proglog client = agents.connect("root")) {
            NamedLog log = client.logs().create("orders");
            LogInfo info = TestPartitions.awaitWhole(client, "orders", 3);
            agents.stop("c");
            log.append(Message.of("acknowledged"));
            agents.stop("a");
            agents.stop("b");
            Files.move(TestPartitions.directory(agents, "b", info), folder.resolve("lost"));

            agents.launch("b");
            agents.launch("c");
            LogInfo fenced =
                    TestPartitions.await(
                            client,
                            "orders",
                            now ->
                                    TestPartitions.copy(now, "b")
                                                    .getProblem()
                                                    .contains("waits for the partition's leader")
                                            && TestPartitions.copy(now, "c")
                                                    .getProblem()
                                                    .isEmpty());
            assertThat(fenced.getLeader()).isEmpty();
            assertThat(TestPartitions.directory(agents, "b", info).resolve("vote")).isEmptyFile();
            assertThat(TestPartitions.copy(fenced, "b").getNext()).isZero();
            Background.until(() -> agents.isReady("c"));

            agents.launch("a");
            TestPartitions.awaitWhole(client, "orders", 3);
            assertThat(TestPartitions.values(log)).containsExactly("acknowledged");
        }
    }

    @Test
    @Tag("long")
    void aNodeGetsItsCopiesBackAfterALostDiskAndAfterDamage() throws IOException {
        agents.startThree();
        try (Proglog client = agents.connect("root")) {
            List<String> names = List.of("orders", "payments");
            names.forEach(name ->
                    client.logs()
                            .create(name)
                            .append(List.of(Message.of("first"), Message.of(name))));

            agents.stop("b");
            agents.settings("b").put(Setting.DATA_DIR, folder.resolve("new-disk").toString());
            agents.launch("b");
            names.forEach(name -> client.log(name).append(Message.of("later")));
            names.forEach(name -> TestPartitions.awaitWhole(client, name, 3));

            Path copy = TestPartitions.directory(agents, "c", client.logs().describe("orders"));
            agents.stop("c");
            damage(copy.resolve("log/00000000000000000001.store"), "first");
            agents.launch("c");
            Background.until(() -> Files.exists(Path.of(copy + ".damaged")));
            names.forEach(name -> TestPartitions.awaitWhole(client, name, 3));

            agents.stop("a");
            for (String name : names) {
                assertThat(TestPartitions.values(client.log(name)))
                        .containsExactly("first", name, "later");
            }
        }
    }

    @Test
    void aNodeNamesEachNewLeaderWithAHigherEpochAndNoneWhenItIsAlone() throws IOException {
        agents.startThree();
        try (Proglog client = agents.connect("root")) {
            var stub = LogGrpc.newBlockingStub(client.logs().create("orders").values().channel());
            GetServersResponse before = awaitPlaces(stub, places -> !leader(places).isEmpty());

            agents.stop(leader(before));
            GetServersResponse after =
                    awaitPlaces(
                            stub,
                            places ->
                                    !List.of("", leader(before)).contains(leader(places))
                                            && places.getServersCount() == 2);
            assertThat(after.getLeaderEpoch()).isGreaterThan(before.getLeaderEpoch());

            agents.stop(after.getServers(1).getId()); // the leader comes first
            assertThat(leader(awaitPlaces(stub, places -> places.getServersCount() == 1)))
                    .isEmpty();
        }
    }

    private static String leader(GetServersResponse places) {
        return places.getServersList().stream()
                .filter(Server::getIsLeader)
                .map(Server::getId)
                .findAny()
                .orElse("");
    }

    private static GetServersResponse awaitPlaces(
            LogGrpc.LogBlockingStub stub, Predicate<GetServersResponse> condition) {
        GetServersResponse[] last = {GetServersResponse.getDefaultInstance()};
        Background.until(() -> {
            try {
                last[0] = stub.getServers(GetServersRequest.getDefaultInstance());
                return condition.test(last[0]);
            } catch (StatusRuntimeException _) { // its server has stopped, or has a successor
                return false;
            }
        });
        return last[0];
    }

    private static void damage(Path store, String value) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(store.toFile(), "rw")) {
            file.seek(Files.readString(store, StandardCharsets.ISO_8859_1).indexOf(value));
            file.write('?');
        }
    }

    @Test
    @Tag("long")
    void theCopiesOfALostNodeMoveToOthersOfFive() throws Exception {
        List<String> nodes = List.of("a", "b", "c", "d", "e");
        TestKafka kafka = new TestKafka(agents, nodes);
        nodes.forEach(node -> agents.settings(node).put(Setting.ZONE, "zone-" + node));
        // The five nodes share one heap. A node that missed a report would get no new replica.
        nodes.forEach(node -> agents.settings(node).put(Setting.ELECTION_TIMEOUT, "2s"));
        agents.startThree();
        agents.start("d");
        agents.start("e");
        Background.until(() -> agents.isReady("d") && agents.isReady("e"));
        try (Proglog client = agents.connect("root")) {
            List<String> names = List.of("l0", "l1", "l2");
            names.forEach(name -> client.logs().create(name).append(Message.of(name)));
            List<LogInfo> before = client.logs().list().getLogsList();
            assertThat(before.stream().flatMap(log -> TestPartitions.nodes(log).stream()))
                    .hasSize(9)
                    .contains("a", "b", "c", "d", "e");
            showsZonesAsRacks(kafka);
            for (String node : nodes) { // also those without a copy
                Background.until(
                        () -> agents.admin(node, "/logs/l0/records/0").statusCode() == 200);
            }

            String lost = TestPartitions.nodes(before.getFirst()).getFirst();
            agents.stop(lost);
            names.forEach(name -> client.logs().move(name, lost, Optional.empty()));
            names.forEach(name -> client.log(name).append(Message.of("meanwhile")));

            for (String name : names) {
                assertThat(TestPartitions.nodes(TestPartitions.awaitWhole(client, name, 3)))
                        .doesNotContain(lost);
                assertThat(TestPartitions.values(client.log(name)))
                        .containsExactly(name, "meanwhile");
            }
            movesTheLeadingCopy(client, "l0");
            // Any node may serve the rebalance, and rejects it while the lost node is a member.
            for (String node : nodes) {
                Background.until(
                        () -> node.equals(lost) || agents.agent(node).log().nodes().size() == 4);
            }
            emptiesANode(client, names);
        }
    }

    private static void showsZonesAsRacks(TestKafka kafka) throws Exception {
        try (Admin admin = kafka.admin("root");
                var producer = kafka.producer("root")) {
            assertThat(admin.describeCluster().nodes().get())
                    .extracting(Node::rack)
                    .containsOnly("zone-a", "zone-b", "zone-c", "zone-d", "zone-e");
            Node replica = producer.partitionsFor("l0").getFirst().replicas()[0];
            var broker = new ConfigResource(ConfigResource.Type.BROKER, replica.idString());

            assertThat(admin.describeConfigs(List.of(broker)).all().get().values())
                    .extracting(config -> config.get("broker.rack").value())
                    .containsExactly(replica.rack())
                    .doesNotContainNull();
        }
    }

    private void emptiesANode(Proglog client, List<String> names) {
        String node = TestPartitions.awaitWhole(client, "l1", 3).getLeader();

        assertThat(
                        TestCommands.run(
                                agents.agent(node).rpcAddress(),
                                agents.certificates(),
                                "rebalance",
                                "--yes",
                                "--without",
                                node))
                .endsWith("the cluster is balanced\n");

        assertThat(client.logs().list().getLogsList())
                .extracting(LogInfo::getLeader)
                .doesNotHaveDuplicates();
        client.logs().create("later");
        assertThat(client.logs().list().getLogsList())
                .allSatisfy(log ->
                        assertThat(TestPartitions.nodes(log)).hasSize(3).doesNotContain(node));
        names.forEach(name ->
                assertThat(TestPartitions.values(client.log(name))).startsWith(name, "meanwhile"));
    }

    private void movesTheLeadingCopy(Proglog client, String name) throws IOException {
        LogInfo log = TestPartitions.awaitWhole(client, name, 3);
        String from = log.getLeader();

        client.logs().move(name, from, Optional.empty());

        assertThat(TestPartitions.nodes(TestPartitions.awaitWhole(client, name, 3)))
                .doesNotContain(from);
        assertThat(client.log(name).append(Message.of("moved"))).isEqualTo(2);
        Path files = TestPartitions.directory(agents, from, log);
        Background.until(() -> Files.notExists(files));
    }

    @Test
    @Tag("long")
    void aNewNodeAtTheAddressOfALostOneTakesItsCopy() throws IOException {
        agents.startThree();
        try (Proglog client = agents.connect("root")) {
            client.logs().create("orders").append(Message.of("kept"));
            agents.stop("c");
            agents.settings("d")
                    .put(Setting.RAFT_PORT, agents.settings("c").get(Setting.RAFT_PORT));
            agents.start("d");

            Background.until(() -> beginsMove(client, "orders", "c"));

            assertThat(TestPartitions.nodes(TestPartitions.awaitWhole(client, "orders", 3)))
                    .containsExactly("a", "b", "d");
            agents.stop("a");
            assertThat(TestPartitions.values(client.log("orders"))).containsExactly("kept");
        }
    }

    // Until gossip has given up the lost node, the address has now one name and now the other.
    private static boolean beginsMove(Proglog client, String log, String from) {
        try {
            client.logs().move(log, from, Optional.empty());
            return true;
        } catch (IllegalStateException _) {
            return false;
        }
    }

    @Test
    @Tag("long")
    void aBackupHoldsAllLogsWithTheirPositions() throws Exception {
        Path file = folder.resolve("all.backup");
        Message order = Message.of("pen").withKey("4711");
        agents.start("a");
        try (Proglog client = agents.connect("root")) {
            NamedLog orders = client.logs().create("orders");
            orders.append(List.of(order, Message.of("ink")));
            try (MessageConsumer billing = orders.consumer("billing")) {
                billing.next();
                billing.save();
            }
            client.logs().create("empty");
            Backup.write(client.channel(), file);
        }
        agents.stop("a");
        assertThat(Backup.verify(BackupSource.of(file)))
                .endsWith("can be restored: it has 2 partitions");

        try (TestAgents others = TestAgents.in(Files.createDirectory(folder.resolve("other")))) {
            assertThat(new Restore(others.config("a")).from(file)).contains("2 partitions");
            others.startThree();
            try (Proglog client = others.connect("root")) {
                TestPartitions.awaitWhole(client, "orders", 3);
                assertThat(client.log("orders").read(0).message()).isEqualTo(order);
                assertThat(client.log("empty").append(order)).isZero();
                try (MessageConsumer billing = client.log("orders").consumer("billing")) {
                    assertThat(billing.next().message()).isEqualTo(Message.of("ink"));
                }
            }
        }
    }

    @Test
    @Tag("long")
    void aLogAndThenItsClusterGoOnFromTheLastCopy() throws IOException {
        agents.startThree();
        try (Proglog client = agents.connect("root")) {
            client.logs().create("orders").append(Message.of("kept"));
            LogInfo log = TestPartitions.awaitWhole(client, "orders", 3);
            assertThatIllegalStateException().isThrownBy(() -> client.logs().recover("orders"));
            TestPartitions.loseReplicas(agents, client, log, List.of("a", "b"));

            client.logs().recover("orders");

            assertThat(client.log("orders").append(Message.of("more"))).isEqualTo(1);
            TestPartitions.awaitWhole(client, "orders", 3);
        }
        List.of("a", "b", "c").forEach(agents::stop);

        assertThat(new Restore(agents.config("b")).comparison())
                .containsPattern("\nthe last entry of its logs/\\w{16} has term");
        assertThat(new Restore(agents.config("b")).recover()).doesNotContain("[0, 0)");

        agents.settings("b").put(Setting.CLUSTER_ID, "proglog-2");
        agents.start("b");
        try (Proglog client = agents.connect("root")) {
            client.log("orders").append(Message.of("alone"));
            assertThat(TestPartitions.values(client.log("orders")))
                    .containsExactly("kept", "more", "alone");
        }
    }

    @Test
    @Tag("long")
    void aPartitionThatHasLostAllItsFilesGoesOnEmpty() throws IOException {
        agents.startThree();
        try (Proglog client = agents.connect("root")) {
            client.logs().create("orders").append(Message.of("lost"));
            LogInfo log = TestPartitions.awaitWhole(client, "orders", 3);
            TestPartitions.loseReplicas(agents, client, log, List.of("a", "b", "c"));
            assertThat(client.logs().describe("orders").getRisks(0)).contains("log recover");

            client.logs().recover("orders");

            assertThat(client.log("orders").append(Message.of("new"))).isZero();
            TestPartitions.awaitWhole(client, "orders", 3);
        }
    }

    @Test
    void refusesTheFirstLogWhileANodeHasNoNamedLogs() throws IOException {
        Agent first = agents.start("a");
        AgentConfig config = agents.config("old");
        try (MutualTls peers = MutualTls.open(config.peer());
                Telemetry telemetry = Telemetry.start(config.telemetry());
                ReplicatedNode _ =
                        ReplicatedNode.join(config.node(), peers, telemetry, _ -> List.of());
                Proglog client = agents.connect("root")) {
            Background.until(() -> first.log().nodes().size() == 2);

            assertThatIllegalStateException()
                    .isThrownBy(() -> client.logs().create("orders"))
                    .withMessageContaining("old is still starting, or its version has no topics");
        }
    }
}
