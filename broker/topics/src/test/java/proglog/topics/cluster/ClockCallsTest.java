package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.BindableService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.ClusterNode;
import proglog.consensus.PeerNetwork;
import proglog.topics.cluster.ClusterTime.Poll;
import proglog.topics.partition.LoneReplica;
import proglog.topics.v1.NodesGrpc;

/// The node `a` asks `b` over the network.
final class ClockCallsTest {

    private static final ClusterNode A = new ClusterNode("a", "a:1", "a:2");
    private static final Duration LONG = Duration.ofSeconds(30);

    private static PeerNetwork network;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @AfterAll
    static void stopListening() {
        network.close();
    }

    private Poll ask(BindableService other, Duration patience) throws Exception {
        String address = "127.0.0.1:" + network.address().getPort();
        try (PeerNetwork group = network.group("nodes-" + System.identityHashCode(this))) {
            group.serve(other);
            return new ClockCalls(A, group)
                    .ask(List.of(A, new ClusterNode("b", address, address)), 5000, patience);
        }
    }

    @Test
    void aNodeTellsItsTime() throws Exception {
        var reading = new ClockReading(1000, 2000);
        BindableService telling = ClockCalls.service(() -> reading);

        assertThat(ask(telling, LONG)).isEqualTo(new Poll(2, 2, List.of(reading)));
    }

    @Test
    void anEarlierVersionRespondsWithoutATime() throws Exception {
        assertThat(ask(new NodesGrpc.NodesImplBase() {}, LONG))
                .isEqualTo(new Poll(2, 2, List.of()));
    }

    @Test
    void aSilentNodeHasNotResponded() throws Exception {
        CompletableFuture<ClockReading> late = new CompletableFuture<>();
        try {
            assertThat(ask(ClockCalls.service(late::join), Duration.ofMillis(100)))
                    .isEqualTo(new Poll(2, 1, List.of()));
        } finally {
            late.complete(new ClockReading(0, 0));
        }
    }

    @Test
    void aNodeThatHasNotJoinedIsNoMajority() throws Exception {
        Poll poll = new ClockCalls(A, network).ask(List.of(), 5000, LONG);

        assertThat(poll.responses()).isLessThan(poll.majority());
    }
}
