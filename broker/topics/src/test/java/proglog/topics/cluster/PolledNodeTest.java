package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.PeerNetwork;
import proglog.topics.partition.LoneReplica;
import proglog.topics.replicas.ScriptedNode;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.ReportRequest;

/// What the node `a` makes of the responses of the node `b`.
@Tag("seconds")
final class PolledNodeTest {

    @AutoClose private static PeerNetwork network;

    @AutoClose private PeerNetwork group;
    private volatile ClusterNode voter = new ClusterNode("b", address(), address());
    private final AtomicInteger requests = new AtomicInteger();
    private volatile Consumer<StreamObserver<NodeReport>> response =
            responseWith(NodeReport.newBuilder());

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @BeforeEach
    void serve() throws IOException {
        group = network.group("nodes-" + System.identityHashCode(this));
        group.serve(
                new NodesGrpc.NodesImplBase() {
                    @Override
                    public void report(ReportRequest request, StreamObserver<NodeReport> reply) {
                        requests.incrementAndGet();
                        response.accept(reply);
                    }
                });
    }

    private static String address() {
        return "127.0.0.1:" + network.address().getPort();
    }

    private static Consumer<StreamObserver<NodeReport>> responseWith(NodeReport.Builder fields) {
        NodeReport report = fields.build();
        return reply -> {
            reply.onNext(report);
            reply.onCompleted();
        };
    }

    // Returns when `b` has reported.
    private NodeStatuses statuses(Duration patience) {
        NodeStatuses statuses = unpolled(patience);
        pollUntil(statuses, () -> statuses.of("b").isPresent());
        return statuses;
    }

    private NodeStatuses unpolled(Duration patience) {
        var cluster =
                (Consensus<?>)
                        Proxy.newProxyInstance(
                                Consensus.class.getClassLoader(),
                                new Class<?>[] {Consensus.class},
                                (_, _, _) -> List.of(voter));
        return new NodeStatuses(
                "a", cluster, group, patience, _ -> NodeReport.getDefaultInstance());
    }

    private static void pollUntil(NodeStatuses statuses, BooleanSupplier condition) {
        ScriptedNode.await(() -> {
            statuses.poll();
            return condition.getAsBoolean();
        });
    }

    private void fail(NodeStatuses statuses, Status status) {
        respond(statuses, reply -> reply.onError(status.asException()));
    }

    // A request is sent only after the one before it has ended.
    private void respond(NodeStatuses statuses, Consumer<StreamObserver<NodeReport>> next) {
        response = next;
        int before = requests.get();
        pollUntil(statuses, () -> requests.get() >= before + 2);
    }

    @Test
    void aNodeThatHasJustRespondedKeepsItsReportIfTheNextOneIsLate() {
        NodeStatuses statuses = statuses(Duration.ofHours(1));
        fail(statuses, Status.DEADLINE_EXCEEDED);

        assertThat(statuses.of("b")).isPresent();
    }

    @Test
    void learnsTheFormatOfANodeThatIsDownFromAnotherNode() {
        response =
                responseWith(
                        NodeReport.newBuilder()
                                .setFormat(3)
                                .putAllKnownFormats(Map.of("b", 0, "down", 2)));
        NodeStatuses statuses = statuses(Duration.ofHours(1));

        assertThat(statuses.format("down")).contains(2);
        assertThat(statuses.format("b")).contains(3);
    }

    // A revocation waits for each node that was ever heard.
    @Test
    void aVoterIsNotRememberedUnderTheAddressThatStoodInForItsName() {
        response = responseWith(NodeReport.newBuilder().setZone("east"));
        voter = new ClusterNode(address(), address(), "");
        NodeStatuses statuses = unpolled(Duration.ofHours(1));
        assertThat(statuses.askAll()).containsOnlyKeys(address());

        voter = new ClusterNode("b", address(), address());
        pollUntil(statuses, () -> statuses.of("b").isPresent());

        assertThat(statuses.lastHeard()).containsOnlyKeys("b");
        assertThat(statuses.zones()).containsOnlyKeys("b");
    }

    // A long report takes a while to store, so the test looks at the statuses meanwhile.
    @Test
    void aNodeIsUpOnlyOnceItsFormatsAndZonesAreStored() {
        NodeReport.Builder report = NodeReport.newBuilder().setZone("east");
        for (int node = 1; node <= 50_000; node++) {
            report.putKnownFormats("n" + node, 2).putKnownZones("n" + node, "west");
        }
        response = responseWith(report);
        NodeStatuses statuses = statuses(Duration.ofHours(1));

        assertThat(statuses.zone("n50000")).isEqualTo("west");
        assertThat(statuses.zone("b")).isEqualTo("east");
        assertThat(statuses.format("n50000")).contains(2);
    }

    @Test
    void aNodeThatRejectsTheRequestIsDownAtOnce() {
        NodeStatuses statuses = statuses(Duration.ofHours(1));
        fail(statuses, Status.UNAVAILABLE);

        assertThat(statuses.of("b")).isEmpty();
    }

    @Test
    void aNodeThatRespondsToNothingIsDown() {
        NodeStatuses statuses = statuses(Duration.ofMillis(500));
        response = _ -> {};

        pollUntil(statuses, () -> statuses.of("b").isEmpty());
    }
}
