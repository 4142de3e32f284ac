package proglog.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Unzipped;
import proglog.cluster.v1.ClusterGrpc;
import proglog.cluster.v1.GetPositionRequest;
import proglog.cluster.v1.GetPositionResponse;
import proglog.cluster.v1.SavePositionRequest;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedNode;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.DeletePositionRequest;
import proglog.logs.v1.LogsGrpc;
import proglog.observability.Telemetry;
import proglog.security.MutualTls;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.ReportRequest;
import proglog.v1.GetServersRequest;
import proglog.v1.Server;

/// A position belongs to its principal, in the default log and in a topic. The client `root` is an
/// operator, and `nobody` may only read.
@Tag("cluster")
@Tag("seconds")
final class PositionOwnersTest {

    private static final List<String> LOGS = List.of("", "orders");
    private static final long NONE = -1;

    private final List<ManagedChannel> channels = new ArrayList<>();
    private TestAgents agents;
    private Path folder;

    /// The calls about the position `invoices` in `log`, which is empty for the default log.
    private record Invoices(Channel channel, String log) {

        Invoices with(Metadata.Key<byte[]> header, String value) {
            Metadata headers = new Metadata();
            headers.put(header, value.getBytes(UTF_8));
            return new Invoices(attach(channel, headers), log);
        }

        Invoices of(String owner) {
            return with(ConsumerOffsets.OWNER, owner);
        }

        void save(long offset) {
            var request =
                    SavePositionRequest.newBuilder().setName("invoices").setOffset(offset).build();
            var _ =
                    log.isEmpty()
                            ? ClusterGrpc.newBlockingStub(channel).savePosition(request)
                            : LogsGrpc.newBlockingStub(channel).savePosition(request);
        }

        long find() {
            var request = GetPositionRequest.newBuilder().setName("invoices").build();
            GetPositionResponse found =
                    log.isEmpty()
                            ? ClusterGrpc.newBlockingStub(channel).getPosition(request)
                            : LogsGrpc.newBlockingStub(channel).getPosition(request);
            return found.hasOffset() ? found.getOffset() : NONE;
        }

        void delete() {
            var request = DeletePositionRequest.newBuilder().setName("invoices").build();
            var _ = LogsGrpc.newBlockingStub(channel).deletePosition(request);
        }

        boolean knowsTheLeader() {
            return log.isEmpty()
                    || LogsGrpc.newBlockingStub(channel)
                            .getServers(GetServersRequest.getDefaultInstance())
                            .getServersList()
                            .stream()
                            .anyMatch(Server::getIsLeader);
        }
    }

    private static Channel attach(Channel channel, Metadata headers) {
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    @BeforeEach
    void prepare(@TempDir Path directory) {
        folder = directory;
        agents = TestAgents.in(directory);
    }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        agents.close();
    }

    private void configure(String... nodes) throws IOException {
        String supplied = Files.readString(Path.of("../broker/topics/acl/policy.csv"));
        Path policy =
                Files.writeString(
                        folder.resolve("policy.csv"),
                        supplied + "p, nobody, *, consume\np, nobody, logs/orders, consume\n");
        for (String node : nodes) {
            agents.settings(node).put(Setting.ACL_POLICY_FILE, policy.toString());
            // The leader stays on a busy machine: the stubs of this test do not retry.
            agents.settings(node).put(Setting.ELECTION_TIMEOUT, "2s");
        }
    }

    private Invoices invoices(String client, String node, String log) throws IOException {
        String address = "127.0.0.1:" + agents.agent(node).rpcAddress().getPort();
        channels.add(Grpc.newChannelBuilder(address, agents.credentials(client)).build());
        Metadata name = new Metadata();
        if (!log.isEmpty()) {
            name.put(Metadata.Key.of("proglog-log", Metadata.ASCII_STRING_MARSHALLER), log);
        }
        Invoices invoices = new Invoices(attach(channels.getLast(), name), log);
        Background.until(invoices::knowsTheLeader);
        return invoices;
    }

    @Test
    @Tag("long")
    void onEveryNodeOnlyAnOperatorChangesAnothersPosition() throws IOException {
        configure("a", "b", "c");
        agents.startThree();
        try (Proglog root = agents.connect("root")) {
            root.logs().create("orders");
            TestPartitions.awaitWhole(root, "orders", 3);
        }
        for (String log : LOGS) {
            for (String node : List.of("a", "b", "c")) {
                assertKeptApart(invoices("root", node, log), invoices("nobody", node, log));
            }
        }
    }

    private static void assertKeptApart(Invoices root, Invoices reader) {
        root.save(1);
        assertThat(reader.find()).isEqualTo(NONE);
        reader.save(2);
        reader.delete();
        // Nodes tell each other the principal in this header.
        var internal = Metadata.Key.of("proglog-principal-bin", Metadata.BINARY_BYTE_MARSHALLER);
        reader.with(internal, "root").save(3);
        for (Invoices others : List.of(reader.of("root"), reader.of(""))) {
            assertThatThrownBy(() -> others.save(4)).hasMessageContaining("PERMISSION_DENIED");
            assertThatThrownBy(others::delete).hasMessageContaining("PERMISSION_DENIED");
        }
        assertThat(List.of(root.find(), reader.find())).containsExactly(1L, 3L);

        root.of("nobody").save(5);
        assertThat(reader.find()).isEqualTo(5);
        root.of("nobody").delete();
        assertThat(List.of(root.find(), reader.find())).containsExactly(1L, NONE);
    }

    /// In that backup of commit 6a2e5a0e, each log has five records, and `root` has read two.
    @Test
    void aReaderWhoComesFirstAfterTheUpgradeLeavesAStoredPositionAlone() throws IOException {
        Unzipped.into(folder, PositionOwnersTest.class, "backup-6a2e5a0e.zip");
        configure("a");
        new Restore(agents.config("a")).from(folder.resolve("positions.backup"));
        agents.start("a");
        Background.until(() -> agents.isReady("a"));

        for (String log : LOGS) {
            Invoices stranger = invoices("nobody", "a", log);
            Invoices root = invoices("root", "a", log);
            stranger.save(5);
            assertThat(root.find()).isEqualTo(2);
            stranger.delete();
            assertThat(List.of(root.find(), stranger.find())).containsExactly(2L, NONE);

            root.save(3);
            assertThat(root.find()).isEqualTo(3);
        }
        assertThat(agents.admin("a", "/metrics").body().lines())
                .as("the stored position raises no alert")
                .filteredOn(line -> line.startsWith("proglog_consumer_lag"))
                .isNotEmpty()
                .allMatch(line -> line.endsWith("proglog_owner=\"root\"} 2.0"));
    }

    private static final class Upgrading extends NodesGrpc.NodesImplBase {

        final AtomicBoolean isUpgraded = new AtomicBoolean();

        @Override
        public void report(ReportRequest request, StreamObserver<NodeReport> responses) {
            responses.onNext(
                    NodeReport.newBuilder().setFormat(8).setKnowsOwners(isUpgraded.get()).build());
            responses.onCompleted();
        }
    }

    @Test
    @Tag("long")
    void anEarlierNodeFindsEachSaveUntilItIsUpgraded() throws IOException {
        configure("a");
        agents.start("a");
        AgentConfig config = agents.config("old");
        try (MutualTls peers = MutualTls.open(config.peer());
                Telemetry telemetry = Telemetry.start(config.telemetry());
                ReplicatedNode old =
                        ReplicatedNode.join(config.node(), peers, telemetry, _ -> List.of());
                PeerNetwork nodes = old.network().group("logs")) {
            Upgrading reports = new Upgrading();
            nodes.serve(reports);
            Background.until(() -> agents.agent("a").log().nodes().size() == 2);
            Invoices root = invoices("root", "a", "");
            var ofOld = old.log().positions();

            root.save(1);
            Background.until(() -> ofOld.applied().equals(Map.of("invoices", 1L)));

            reports.isUpgraded.set(true);
            Background.until(() -> {
                root.save(2);
                return ofOld.applied().size() == 2;
            });
            root.save(3);
            assertThat(root.find()).isEqualTo(3);

            root.of("").save(4); // as an earlier leader saves it, after a step back
            assertThat(root.find()).isEqualTo(4);
            assertThat(ofOld.holders().values()).as("a holder needs format 8").containsOnly(0);
        }
    }
}
