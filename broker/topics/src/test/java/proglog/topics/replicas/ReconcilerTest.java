package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.background.BackgroundFailures;
import proglog.consensus.PeerNetwork;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.decisions.NodeEvent;
import proglog.topics.decisions.Step;
import proglog.topics.partition.LoneReplica;
import proglog.topics.v1.Change;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaReport;
import proglog.topics.v1.ReportRequest;

@Tag("seconds")
final class ReconcilerTest {

    @AutoClose private static PeerNetwork network;

    @TempDir Path directory;
    private ScriptedNode node;
    private ScriptedNode.Running running;
    private Reconciler reconciler;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @BeforeEach
    void create() {
        node = new ScriptedNode(network, directory);
        start();
    }

    @AfterEach
    void close() {
        running.close();
    }

    private void start() {
        running = node.start(Reassignments.REPLACE_AFTER);
        reconciler = running.reconciler();
    }

    private Replica open(PartitionEntry partition) {
        String group = Assignments.group(partition);
        ScriptedNode.await(() ->
                reconciler.open(partition).isPresent()
                        && report().getReplicasOrDefault(group, ReplicaReport.getDefaultInstance())
                                .getIsOpen());
        return reconciler.open(partition).orElseThrow();
    }

    private NodeReport report() {
        return reconciler.report(ReportRequest.getDefaultInstance());
    }

    private Path files(long id) {
        return ReplicaFiles.of(directory, id).directory();
    }

    @Test
    void opensAndReportsOnlyTheReplicasOfItsNode() {
        var _ = node.create(1, "b");
        PartitionEntry own = node.create(2, "a");
        Replica replica = open(own);

        assertThat(reconciler.replicas()).containsExactly(replica);
        assertThat(report().getReplicasMap()).containsOnlyKeys(replica.group());
        assertThat(reconciler.open(Catalogue.seeded(own, "a"))).as("a later generation").isEmpty();
    }

    @Test
    void itsIdleThreadWakesUpForTheFirstPartition() {
        ScriptedNode.await(reconciler::isCurrent);
        assertThat(directory).isEmptyDirectory();

        assertThat(open(node.create(1, "a")).id()).isEqualTo(1);
    }

    @Test
    void countsTheUnexpectedFailureOfAStepAndGoesOn() {
        ScriptedNode.await(reconciler::isCurrent);
        running.close();
        long before = BackgroundFailures.counts().getOrDefault("log-chore", 0L);
        node.atNextBarrier(() -> {
            throw new ArithmeticException();
        });

        start();

        ScriptedNode.await(reconciler::isCurrent);
        assertThat(BackgroundFailures.counts().get("log-chore")).isGreaterThan(before);
    }

    @Test
    void opensAReplicaAgainWhosePollsKeepThrowing() {
        PartitionEntry partition = node.create(1, "a");
        node.change(
                partition, now -> now.toBuilder().putSettings("cleanup.policy", "compact").build());
        Replica first = open(partition);
        ScriptedNode.await(() -> {
            var _ = assertDoesNotThrow(() -> first.cleaner().step(() -> {}));
            return first.cleaner().isSettled();
        });

        first.log().consensus().close();
        node.link.woke(1);

        ScriptedNode.await(
                () -> reconciler.open(partition).filter(one -> one != first).isPresent());
        assertThat(open(partition).log().offsets().next()).isZero();
    }

    @Test
    void aReplicaThatStallsLeavesTheIsrAndItsNodeIsNotReady() {
        running.close();
        node = new ScriptedNode(network, directory, "a");
        start();
        Readiness readiness = new Readiness(node.context, reconciler);
        PartitionEntry partition = node.create(1, "a");
        Replica replica = open(partition);
        ScriptedNode.await(() -> {
            node.reports(partition, replica.report(false));
            return readiness.problem().isEmpty();
        });

        node.reports(partition, replica.report(false).toBuilder().setProblem("it stalls").build());
        ScriptedNode.await(() -> readiness.problem().isPresent());

        assertThat(node.context.reports().replicas(partition).inSync()).isEmpty();
        assertThat(readiness.problem().orElseThrow()).endsWith("log1: it stalls");
    }

    @Test
    void deletesWhatWasMovedOrDeletedWhileItWasDownButNoFilesOfAnotherCluster() throws IOException {
        running.close();
        node = new ScriptedNode(network, directory);
        Path moved = Files.createDirectories(files(node.create(1, "b").getId()));
        Path deleted = Files.createDirectories(files(2));
        Path foreign = Files.createDirectories(files(7L << Integer.SIZE));
        start();

        ScriptedNode.await(() -> Files.notExists(moved) && Files.notExists(deleted));
        running.close();
        assertThat(foreign).exists();
    }

    @Test
    void closesAReplicaWhoseIdAnotherPartitionGetsAndOpensItAgainAfterItsDeletion()
            throws IOException {
        PartitionEntry first = node.create(1, "a");
        Replica replica = open(first);
        Optional<Long> ticket = ReplicaFiles.of(directory, 1).ticket();
        PartitionEntry twin = first.toBuilder().setName("twin").setRevision(0).build();
        node.commit(Change.newBuilder().addPut(twin));

        assertThat(reconciler.open(first)).isEmpty();
        ScriptedNode.await(
                () -> report().getReplicasOrThrow(replica.group()).getProblem().contains("its id"));
        assertThat(reconciler.replicas()).isEmpty();

        node.delete(twin);

        assertThat(open(first)).isNotSameAs(replica);
        assertThat(ReplicaFiles.of(directory, 1).ticket()).isEqualTo(ticket);
    }

    @Test
    void keepsTheFilesOfASharedIdThatWasDeletedWhileItWasDown() throws IOException {
        PartitionEntry first = node.create(1, "a");
        var _ = open(first);
        running.close();
        PartitionEntry twin = first.toBuilder().setName("twin").setRevision(0).build();
        node.commit(Change.newBuilder().addPut(twin));
        Change.Builder both = Change.newBuilder().setFormat(ClusterFormat.ALLOCATED_IDS);
        both.addDelete(node.current(first)).addDelete(node.current(twin));
        node.commit(Catalogue.command(both.build()));

        start();

        ScriptedNode.await(() -> Files.notExists(files(1)));
        assertThat(Path.of(files(1) + ".conflict-1", "log")).isNotEmptyDirectory();
    }

    @Test
    void appliesNewSettingsWithoutReopeningAndWithoutAMajority() {
        PartitionEntry partition = node.create(1, "a");
        Replica replica = open(partition);
        node.change(partition, now -> now.toBuilder().setRetainMillis(60_000).build());
        node.hasMajority(false);

        ScriptedNode.await(() -> replica.state().getRetainMillis() == 60_000);
        assertThat(reconciler.open(partition)).containsSame(replica);
    }

    @Test
    void opensAReplicaThatHasMovedAwayAndBack() {
        PartitionEntry partition = node.create(1, "a");
        Replica first = open(partition);
        node.change(partition, now -> Assignments.with(now, "a", replica -> replica.setNode("b")));
        ScriptedNode.await(() -> Files.notExists(files(1)));

        node.change(
                partition, now -> now.toBuilder().addReplicas(partition.getReplicas(0)).build());
        assertThat(open(partition)).isNotSameAs(first);
    }

    @Test
    void aNewReplicaIsReportedWhileItWaitsForItsTurnToWrite() {
        node.link.post(new NodeEvent.FilesPaused(true));
        PartitionEntry partition = node.create(1, "a");
        ScriptedNode.await(() -> report().containsReplicas(Assignments.group(partition)));
        assertThat(files(1)).doesNotExist();

        node.link.post(new NodeEvent.FilesPaused(false));

        assertThat(open(partition).report(false).hasLastIndex()).isTrue();
    }

    @Test
    void opensNoReplicaWhoseFilesAreLostAfterTheirInspection() throws IOException {
        PartitionEntry partition = node.create(1, "a");
        var _ = open(partition);
        running.close();
        PartitionEntry claimed = node.context.catalogue().current(partition).orElseThrow();
        ReplicaFiles lost = ReplicaFiles.of(directory, 1);
        lost.delete();
        Step.Open step = new Step.Open(claimed, claimed.getReplicas(0), false);

        assertThatThrownBy(() -> new FileSteps(node.context, lost).open(step, new OpenReplicas()))
                .hasMessage("its files have changed since they were inspected");
        assertThat(files(1)).doesNotExist();
    }

    @Test
    void tellsOtherNodesThatItStops() {
        assertThat(report().getIsStopping()).isFalse();
        reconciler.handOver(false);
        assertThat(report().getIsStopping()).isTrue();
    }

    @Test
    void closingKeepsTheFiles() {
        var _ = open(node.create(1, "a"));
        running.close();

        assertThat(reconciler.replicas()).isEmpty();
        assertThat(files(1).resolve("log")).isNotEmptyDirectory();
    }
}
