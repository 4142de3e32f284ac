package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.PeerNetwork;
import proglog.topics.partition.LoneReplica;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// The node `b` leads a partition, and is the only voter of the default log. The partition's other
/// replica is on the node `dead`, which never responds.
@Tag("seconds")
final class ReassignmentsTest {

    @AutoClose private static PeerNetwork network;

    private ScriptedNode node;
    private PartitionEntry partition = PartitionEntry.getDefaultInstance();

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @BeforeEach
    void create(@TempDir Path directory) {
        node = new ScriptedNode(network, directory);
        partition = node.create(1, "b", "dead");
        node.peerLeads(partition, true);
    }

    private List<String> staying() {
        return node.current(partition).getReplicasList().stream()
                .filter(replica -> !replica.getIsLeaving())
                .map(ReplicaEntry::getNode)
                .toList();
    }

    @Test
    void vacatesANodeOnlyAfterItHasBeenSilentForTheWholeTime() {
        Duration timer = Duration.ofMillis(300);
        long begun = System.nanoTime();

        try (var _ = node.start(timer)) {
            ScriptedNode.await(() -> !staying().contains("dead"));
        }

        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(timer);
        assertThat(staying()).containsExactly("b");
    }

    @Test
    void replacesNothingWithoutADelayButStillTopsUp() {
        PartitionEntry small = node.create(2, "a");

        try (var _ = node.start(Duration.ZERO)) {
            ScriptedNode.await(() -> node.current(small).getReplicasCount() == 2);
        }

        assertThat(staying()).containsExactly("b", "dead");
    }

    @Test
    void keepsTheReplicaOfAPartitionThatHasNoLeader() {
        PartitionEntry led = node.create(2, "b", "dead");
        node.peerLeads(led, true);

        try (var _ = node.start(Duration.ofNanos(1))) {
            ScriptedNode.await(() -> !node.current(led).equals(led));
        }

        assertThat(staying()).containsExactly("b", "dead");
    }
}
