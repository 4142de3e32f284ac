package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.LoggedLines;
import proglog.consensus.PeerNetwork;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.partition.LoneReplica;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Change;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// The node `a` starts beside the voter `b`.
final class FormatRaiseTest {

    private static final String TOO_OLD =
            "b has format 7, and this version runs only beside format 8 or later: stop all nodes,"
                    + " and start the new version on all";

    @AutoClose private static PeerNetwork network;

    private ScriptedNode node;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @BeforeEach
    void create(@TempDir Path directory) {
        node = new ScriptedNode(network, directory);
        peerHas(ClusterFormat.OLDEST);
    }

    private void peerHas(int format) {
        node.reports(
                format, PartitionEntry.getDefaultInstance(), ReplicaReport.getDefaultInstance());
    }

    // Its second replica is on a node that is down, and that no node has heard.
    private PartitionEntry createInFormat0() {
        String address = node.context.config().self().raftAddress();
        PartitionEntry.Builder partition = PartitionEntry.newBuilder().setName("t").setId(7);
        partition.addFoundersBuilder().setName("a").setRaftAddr(address).setRpcAddr(address);
        partition.addReplicasBuilder().setNode("a").setPhase(Phase.PHASE_FOUNDER);
        partition.addReplicasBuilder().setNode("gone").setPhase(Phase.PHASE_FOUNDER);
        node.commit(
                Catalogue.command(Change.newBuilder().addPut(partition).setPlacement(0).build()));
        return node.current(partition.build());
    }

    @Test
    void raisesAnEarlierFormatOnceAndChangesNothingElse() {
        var _ = createInFormat0();
        CatalogueState.Builder expected = node.catalogue.state().toBuilder();
        expected.setFormat(ClusterFormat.OLDEST).getRegistryBuilder().setRevision(2);

        new FormatRaise(node.context).run();
        new FormatRaise(node.context).run();

        assertThat(node.catalogue.state()).isEqualTo(expected.build());
    }

    @Test
    void storesNothingInANewCluster() {
        new FormatRaise(node.context).run();

        assertThat(node.catalogue.state()).isEqualTo(CatalogueState.getDefaultInstance());
    }

    @Test
    void besideAnOlderNodeItOpensNoReplicaAndSaysWhy() {
        PartitionEntry partition = createInFormat0();
        CatalogueState before = node.catalogue.state();
        peerHas(7);

        try (LoggedLines logged = LoggedLines.of(FormatRaise.class.getName());
                ScriptedNode.Running running = node.start(Duration.ZERO)) {
            Reconciler reconciler = running.reconciler();
            ScriptedNode.await(() -> reconciler.formatObstacle().isPresent());

            assertThat(new Readiness(node.context, reconciler).problem()).contains(TOO_OLD);
            assertThat(logged.lines()).containsExactly("ERROR " + TOO_OLD);
            assertThat(reconciler.replicas()).isEmpty();
            assertThat(node.catalogue.state()).isEqualTo(before);

            peerHas(ClusterFormat.OLDEST);

            ScriptedNode.await(() -> reconciler.open(partition).isPresent());
            assertThat(node.catalogue.state().getFormat()).isEqualTo(ClusterFormat.OLDEST);
        }
    }

    @Test
    void raisesTheFormatOfAFirstChangeThatAnotherNodeMakesLater() {
        try (ScriptedNode.Running running = node.start(Duration.ZERO)) {
            ScriptedNode.await(running.reconciler()::isCurrent);

            node.commit(
                    Catalogue.command(
                            Change.newBuilder()
                                    .addPut(PartitionEntry.newBuilder().setName("t").setId(7))
                                    .build()));

            ScriptedNode.await(() -> node.catalogue.state().getFormat() == ClusterFormat.OLDEST);
        }
    }
}
