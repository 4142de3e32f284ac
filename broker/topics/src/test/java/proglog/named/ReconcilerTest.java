package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.BackgroundFailures;
import proglog.BackgroundThread;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.PeerNetwork;
import proglog.named.v1.Change;
import proglog.named.v1.LogState;
import proglog.named.v1.NodeReport;
import proglog.named.v1.ReportRequest;

@Tag("seconds")
final class ReconcilerTest {

    @AutoClose private static PeerNetwork network;

    @TempDir Path directory;
    private ScriptedNode node;
    private Reconciler reconciler;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @BeforeEach
    void create() {
        node = new ScriptedNode(network, directory);
        reconciler = new Reconciler(node.context, Reassignments.REPLACE_AFTER);
    }

    @AfterEach
    void close() {
        reconciler.close();
    }

    private void lookUntil(BooleanSupplier condition) {
        ScriptedNode.await(() -> {
            assertDoesNotThrow(reconciler::look);
            return condition.getAsBoolean();
        });
    }

    private Replica open(LogState partition) {
        lookUntil(() -> reconciler.open(partition).isPresent());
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
        LogState own = node.create(2, "a");
        Replica replica = open(own);

        assertThat(reconciler.replicas()).containsExactly(replica);
        assertThat(report().getCopiesMap()).containsOnlyKeys(replica.group());
        assertThat(reconciler.open(Catalogue.seeded(own, "a"))).as("a later generation").isEmpty();
    }

    @Test
    void itsIdleThreadWakesUpForTheFirstPartition() {
        try (var _ = BackgroundThread.start("reconciler", reconciler::run)) {
            ScriptedNode.await(reconciler::isCurrent);

            assertThat(directory).isEmptyDirectory();

            LogState partition = node.create(1, "a");
            ScriptedNode.await(() -> reconciler.open(partition).isPresent());
        }
    }

    @Test
    void itsThreadCountsAnUnexpectedFailureAndGoesOn() {
        long before = BackgroundFailures.counts().getOrDefault("logs", 0L);
        node.atNextBarrier(() -> {
            throw new ArithmeticException();
        });

        try (var _ = BackgroundThread.start("reconciler", reconciler::run)) {
            ScriptedNode.await(reconciler::isCurrent);
        }

        assertThat(BackgroundFailures.counts().get("logs")).isGreaterThan(before);
    }

    @Test
    void aReplicaThatStallsLeavesTheIsrAndItsNodeIsNotReady() {
        node = new ScriptedNode(network, directory, "a");
        reconciler = new Reconciler(node.context, Reassignments.REPLACE_AFTER);
        Readiness readiness = new Readiness(node.context, reconciler);
        LogState partition = node.create(1, "a");
        Replica replica = open(partition);
        lookUntil(() -> {
            node.reports(partition, replica.report(false));
            return readiness.problem().isEmpty();
        });

        node.reports(partition, replica.report(false).toBuilder().setProblem("it stalls").build());
        replica.rest().wake();

        assertThat(node.context.reports().replicas(partition).inSync()).isEmpty();
        assertThat(readiness.problem().orElseThrow()).endsWith("log1: it stalls");
    }

    @Test
    void deletesNoFilesUntilItsCatalogueIsCurrent() throws IOException {
        var _ = node.create(1, "b");
        Path createdLater = Files.createDirectories(files(2));
        node.hasMajority(false);

        assertThatThrownBy(reconciler::look).isInstanceOf(LogUnavailableException.class);
        assertThatThrownBy(reconciler::look).isInstanceOf(LogUnavailableException.class);
        reconciler.close(); // waits for all steps
        assertThat(reconciler.isCurrent()).isFalse();
        assertThat(createdLater).exists();
    }

    @Test
    void deletesWhatWasMovedOrDeletedWhileItWasDownButNoFilesOfAnotherCluster() throws IOException {
        Path moved = Files.createDirectories(files(node.create(1, "b").getId()));
        Path deleted = Files.createDirectories(files(2));
        Path foreign = Files.createDirectories(files(7L << Integer.SIZE));

        lookUntil(() -> Files.notExists(moved) && Files.notExists(deleted));
        reconciler.close();
        assertThat(foreign).exists();
    }

    @Test
    void closesAReplicaWhoseIdAnotherPartitionGetsAndOpensItAgainAfterItsDeletion()
            throws IOException {
        LogState first = node.create(1, "a");
        Replica replica = open(first);
        Optional<Long> ticket = ReplicaFiles.of(directory, 1).ticket();
        LogState twin = first.toBuilder().setName("twin").setRevision(0).build();
        node.commit(Catalogue.command(Change.newBuilder().addPut(twin).build()));

        assertThat(reconciler.open(first)).isEmpty();
        lookUntil(() -> report().getCopiesOrThrow(replica.group()).getProblem().contains("its id"));
        assertThat(reconciler.replicas()).isEmpty();
        var deletion =
                new TopicDraft(
                        new TopicChanges(new Routes(node.context, reconciler)),
                        node.catalogue.state(),
                        Deadline.never());
        assertThatThrownBy(() -> deletion.delete(twin)).hasMessageContaining("upgrade all nodes");

        node.delete(twin);

        assertThat(open(first)).isNotSameAs(replica);
        assertThat(ReplicaFiles.of(directory, 1).ticket()).isEqualTo(ticket);
    }

    @Test
    void keepsTheFilesOfASharedIdThatWasDeletedWhileItWasDown() throws IOException {
        LogState first = node.create(1, "a");
        var _ = open(first);
        reconciler.close();
        LogState twin = first.toBuilder().setName("twin").setRevision(0).build();
        node.commit(Catalogue.command(Change.newBuilder().addPut(twin).build()));
        Change.Builder both = Change.newBuilder().setFormat(ClusterFormat.ALLOCATED_IDS);
        both.addDelete(node.current(first)).addDelete(node.current(twin));
        node.commit(Catalogue.command(both.build()));

        reconciler = new Reconciler(node.context, Reassignments.REPLACE_AFTER);

        lookUntil(() -> Files.notExists(files(1)));
        assertThat(Path.of(files(1) + ".conflict-1", "log")).isNotEmptyDirectory();
    }

    @Test
    void appliesNewSettingsWithoutReopeningAndWithoutAMajority() {
        LogState partition = node.create(1, "a");
        Replica replica = open(partition);
        node.change(partition, now -> now.toBuilder().setRetainMillis(60_000).build());
        node.hasMajority(false);

        lookUntil(() -> replica.state().getRetainMillis() == 60_000);
        assertThat(reconciler.open(partition)).containsSame(replica);
    }

    @Test
    void opensAReplicaThatHasMovedAwayAndBack() {
        LogState partition = node.create(1, "a");
        Replica first = open(partition);
        node.change(partition, now -> Assignments.with(now, "a", replica -> replica.setNode("b")));
        lookUntil(() -> Files.notExists(files(1)));

        node.change(partition, now -> now.toBuilder().addCopies(partition.getCopies(0)).build());
        assertThat(open(partition)).isNotSameAs(first);
    }

    @Test
    void aNewReplicaWaitsForItsTurnBeforeItWritesAndTellsOtherNodes() {
        CompletableFuture<Void> others = new CompletableFuture<>();
        Lane lane = node.context.lanes().files();
        do {
            var _ = lane.add(() -> Urgency.IN_USE, others::join);
        } while (!lane.isCrowded());
        LogState partition = node.create(1, "a");
        try {
            lookUntil(() -> report().containsCopies(Assignments.group(partition)));
            assertThat(report().getIsOpening()).isTrue();
            assertThat(files(1)).doesNotExist();
        } finally {
            others.complete(null);
        }

        assertThat(open(partition).report(false).hasLastIndex()).isTrue();
        lookUntil(() -> !report().getIsOpening());
    }

    @Test
    void onlyALeaderThatStandsInWaitsForTheRecoveryOfANode() throws IOException {
        Replica preferred = open(node.create(1, "a"));
        Replica standIn = open(node.create(2, "b", "a"));
        lookUntil(() -> preferred.partition().leads() && standIn.partition().leads());
        lookUntil(() -> !standIn.controller().isOrphaned()); // its opening has ended
        node.agenda.addAll();
        reconciler.look();
        reconciler.close(); // the replicas cause no more events
        var _ = node.agenda.take();

        node.agenda.nodeRecovered();

        assertThat(node.agenda.take().changed()).containsExactly(2L);
    }

    @Test
    void tellsOtherNodesThatItStops() {
        assertThat(report().getIsStopping()).isFalse();
        reconciler.handOver(false);
        assertThat(report().getIsStopping()).isTrue();
    }

    @Test
    void closingKeepsTheFilesAndALatePassOpensNothing() throws IOException {
        Replica replica = open(node.create(1, "a"));
        reconciler.close();
        var _ = node.create(2, "a");
        reconciler.look();

        assertThat(reconciler.replicas()).isEmpty();
        assertThat(report().getCopiesMap()).containsOnlyKeys(replica.group());
        assertThat(files(1).resolve("log")).isNotEmptyDirectory();
    }
}
