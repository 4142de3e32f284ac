package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Deadline;
import proglog.cluster.v1.ClusterGrpc;
import proglog.cluster.v1.SavePositionRequest;
import proglog.consensus.PositionCommand;
import proglog.consensus.PositionKey;
import proglog.consensus.Positions;
import proglog.consensus.ReplicatedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.Retention;
import proglog.topics.TopicServer;
import proglog.topics.Topics;
import proglog.topics.catalogue.Holder;
import proglog.topics.partition.Partition;
import proglog.v1.GetServersRequest;
import proglog.v1.Server;

/// A position counts for its client's principal, whichever node the client has called.
@Tag("cluster")
@Tag("slow") // quick: PositionRoomTest and PositionsTest
final class PositionSharesTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final int SHARE = Positions.MAX_NAMES * 3 / 4;
    private static final int IN_FLIGHT = 250; // a leader rejects commands beyond 512

    private final List<ManagedChannel> channels = new ArrayList<>();
    private TestAgents agents;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        agents = TestAgents.in(directory);
        // The leader stays on a busy machine: the stubs of this test do not retry.
        NODES.forEach(node -> agents.settings(node).put(Setting.ELECTION_TIMEOUT, "2s"));
        agents.startThree();
        for (String node : NODES) {
            String address = "127.0.0.1:" + agents.agent(node).rpcAddress().getPort();
            channels.add(Grpc.newChannelBuilder(address, agents.credentials("root")).build());
        }
    }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        agents.close();
    }

    private static SavePositionRequest position(int number) {
        return SavePositionRequest.newBuilder().setName("job-" + number).build();
    }

    private static LogsGrpc.LogsBlockingStub orders(ManagedChannel channel) {
        Metadata name = new Metadata();
        name.put(Metadata.Key.of("proglog-log", Metadata.ASCII_STRING_MARSHALLER), "orders");
        return LogsGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(name));
    }

    private static boolean knowsTheLeaderOfOrders(ManagedChannel channel) {
        return orders(channel)
                .getServers(GetServersRequest.getDefaultInstance())
                .getServersList()
                .stream()
                .anyMatch(Server::getIsLeader);
    }

    private void saveInOrders(int number) {
        var _ = orders(channels.get(number % 3)).savePosition(position(number));
    }

    // A node shows its partitions only through its ports.
    private ReplicatedLog leaderOfOrders() throws ReflectiveOperationException {
        Field logs = Agent.class.getDeclaredField("logs");
        logs.setAccessible(true);
        for (String node : NODES) {
            Topics topics = ((TopicServer) logs.get(agents.agent(node))).topics();
            Optional<Partition> led =
                    topics.metadata().partition("orders", 0).flatMap(topics.replicas()::led);
            if (led.isPresent()) {
                return led.get().log();
            }
        }
        throw new AssertionError("no node leads orders");
    }

    // A client's new names take a round of Raft each, so thousands of them would take minutes.
    private static void fill(ReplicatedLog leader, int from, int to, int holder) {
        long term = leader.consensus().leadership().term();
        Deadline deadline = Deadline.after(Duration.ofSeconds(60));
        IntStream.range(from, to)
                .mapToObj(number -> new PositionCommand(position(number).getName(), 0, holder))
                .map(command -> leader.consensus().propose(term, command.encode()))
                .gather(Gatherers.windowFixed(IN_FLIGHT))
                .forEach(window -> window.forEach(deadline::await));
    }

    /// Fills the share of a program that has run before positions had owners, and ends that with a
    /// name on each node.
    private static void assertCountsOnEachNode(ReplicatedLog leader, IntConsumer save) {
        fill(leader, 0, SHARE - 3, Holder.key("root"));
        IntStream.range(SHARE - 3, SHARE).forEach(save);

        for (int number : List.of(SHARE, SHARE + 1, SHARE + 2)) {
            assertThatThrownBy(() -> save.accept(number))
                    .hasMessageContaining("names like 'job-#' of the principal 'root'");
        }
        save.accept(SHARE - 1);
        save.accept(0); // it moves to its owner, and needs no room
        assertThat(leader.positions().size()).isEqualTo(SHARE);
        assertThat(leader.positions().applied().keySet())
                .map(PositionKey::parse)
                .contains(new PositionKey("job-0", "root"));
    }

    @Test
    void inAPartition() throws Exception {
        try (Proglog root = agents.connect("root")) {
            var _ = root.logs().create("orders", Retention.getDefaultInstance(), 1).offsets();
        }
        for (ManagedChannel channel : channels) { // until then a follower cannot forward a call
            Background.until(() -> knowsTheLeaderOfOrders(channel));
        }
        assertCountsOnEachNode(leaderOfOrders(), this::saveInOrders);
    }

    @Test
    void inTheDefaultLog() {
        assertCountsOnEachNode(
                agents.leader().log(),
                number -> {
                    var _ =
                            ClusterGrpc.newBlockingStub(channels.get(number % 3))
                                    .savePosition(position(number));
                });
    }
}
