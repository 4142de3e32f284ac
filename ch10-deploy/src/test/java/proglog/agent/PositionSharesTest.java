package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.cluster.v1.ClusterGrpc;
import proglog.cluster.v1.SavePositionRequest;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.Retention;
import proglog.named.Holder;
import proglog.v1.GetServersRequest;
import proglog.v1.Server;

/// A position counts for its client's principal, whichever node the client has called.
@Tag("cluster")
@Tag("slow") // quick: PositionRoomTest and PositionsTest
final class PositionSharesTest {

    private final List<ManagedChannel> channels = new ArrayList<>();
    private TestAgents agents;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        agents = TestAgents.in(directory);
        agents.startThree();
        for (String node : List.of("a", "b", "c")) {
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

    @Test
    void inAPartition() throws IOException {
        try (Proglog root = agents.connect("root")) {
            var _ = root.logs().create("orders", Retention.getDefaultInstance(), 1).offsets();
        }
        for (ManagedChannel channel : channels) { // until then a follower cannot forward a call
            Background.until(() -> knowsTheLeaderOfOrders(channel));
        }
        int share = 1000 + 9000 * 3 / 4; // the first 1,000 have no principal
        for (int number = 0; number < share; number++) {
            saveInOrders(number);
        }

        for (int number : List.of(share, share + 1, share + 2)) {
            assertThatThrownBy(() -> saveInOrders(number))
                    .hasMessageContaining("names like 'job-#' of the principal 'root'");
        }
        saveInOrders(share - 1);
    }

    @Test
    void inTheDefaultLog() {
        for (int number = 0; number < 1003; number++) {
            var _ =
                    ClusterGrpc.newBlockingStub(channels.get(number % 3))
                            .savePosition(position(number));
        }

        assertThat(agents.leader().log().positions().holders().values())
                .filteredOn(key -> key != 0)
                .hasSize(3)
                .containsOnly(Holder.key("root"));
    }
}
