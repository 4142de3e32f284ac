package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.OffsetRange;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.loadbalance.Message;
import proglog.named.v1.Change;
import proglog.named.v1.CopyState;
import proglog.named.v1.CopyState.Phase;
import proglog.named.v1.LogState;

@Tag("seconds")
final class ReplicaLifecycleTest {

    private static final long ID = 1;

    @AutoClose private static PeerNetwork network;

    @TempDir Path directory;
    private ScriptedNode node;
    private LogState partition;
    private ReplicaFiles files;
    private ReplicaLifecycle lifecycle;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @BeforeEach
    void create() {
        node = new ScriptedNode(network, directory);
        partition = node.create(ID, "a", "b", "c");
        files = ReplicaFiles.of(directory, ID);
        lifecycle = new ReplicaLifecycle(node.context, ID);
    }

    @AfterEach
    void stop() {
        ScriptedNode.await(lifecycle.close(new Lane("close", 1, Duration.ZERO))::isDone);
    }

    private void restart() {
        stop();
        lifecycle = new ReplicaLifecycle(node.context, ID);
    }

    // The partition that it passes is out of date, as the reconciler's may be.
    private void step() {
        lifecycle.look(Optional.of(partition), 1);
        ScriptedNode.await(() -> !lifecycle.isBusy());
    }

    private ReplicatedLog opened() {
        ReplicatedLog opened = lifecycle.open().orElseThrow().log();
        var _ = opened.consensus().awaitLeader(Duration.ofSeconds(30));
        return opened;
    }

    private void openWithARecord() {
        step();
        step();
        var _ = opened().append(Message.of("value").toEnvelope());
    }

    private void assertHasTheRecord() {
        assertThat(Partition.confirmedOffsets(opened(), LoneReplica.deadline()))
                .isEqualTo(new OffsetRange(0, 1));
    }

    private CopyState assigned() {
        return Assignments.on(node.current(partition), "a").orElseThrow();
    }

    private void assign(Consumer<CopyState.Builder> change) {
        node.change(partition, now -> Assignments.with(now, "a", change));
    }

    private String problem() {
        return lifecycle.report(false).getProblem();
    }

    @Test
    void recordsItsTicketInTheCatalogueBeforeItOpens() throws IOException {
        step();
        assertThat(files.ticket()).contains(assigned().getTicket());
        assertThat(assigned().getPhase()).isEqualTo(Phase.PHASE_FOUNDER);
        assertThat(lifecycle.open()).isEmpty();

        step();
        assertThat(lifecycle.report(false).getIsOpen()).isTrue();
        assertThat(files.isUnopened()).isFalse();
    }

    @Test
    void proposesTheSameTicketAgainAfterACrash() throws IOException {
        long ticket = files.newTicket();
        step();

        assertThat(assigned().getTicket()).isEqualTo(ticket);
    }

    @Test
    void staysClosedAfterAStopAndKeepsItsRecordsForTheNextStart() {
        openWithARecord();
        stop();
        step();
        assertThat(lifecycle.open()).isEmpty();

        restart();
        step();
        assertHasTheRecord();
    }

    @Test
    void wakesWaitingFetchesOnceTheReplicaIsClosed() {
        openWithARecord();
        Partition replica = lifecycle.open().orElseThrow().partition();
        var sawNoLeader = new AtomicBoolean();
        var _ =
                replica.watch(() ->
                        sawNoLeader.compareAndSet(
                                false, !replica.log().consensus().leadership().isSelf()));
        node.delete(partition);
        step();

        assertThat(sawNoLeader).isTrue();
    }

    @Test
    void aReplicaThatHasLostItsFilesIsFencedUntilTheLeaderAdmitsIt() {
        assign(replica -> replica.setTicket(7));
        step();
        step();
        assertThat(assigned().getPhase()).isEqualTo(Phase.PHASE_FENCED);
        assertThat(lifecycle.open()).isEmpty();

        assign(replica -> replica.setPhase(Phase.PHASE_JOINING));
        step();
        assertThat(lifecycle.open()).isPresent();
    }

    @Test
    void aLeavingReplicaDoesNotReplaceLostFiles() {
        assign(replica -> replica.setTicket(7).setIsLeaving(true));
        step();

        assertThat(problem()).isEqualTo("it has lost its files, and is leaving");
        assertThat(files.directory()).doesNotExist();
    }

    @Test
    void aReplicaWhoseMoveWasCancelledIsOpenOnlyWhileNoOtherNodeLeads() {
        step();
        assign(replica -> replica.setPhase(Phase.PHASE_JOINING).setIsLeaving(true));
        node.peerLeads(partition, true);
        step();
        assertThat(lifecycle.open()).isEmpty();

        node.peerLeads(partition, false);
        step();
        assertThat(lifecycle.open()).isPresent();
    }

    @Test
    void setsCorruptFilesAsideOnlyWhenAnotherNodeLeads() throws IOException {
        openWithARecord();
        restart();
        Files.delete(files.directory().resolve("vote"));
        step();
        assertThat(problem()).contains("no other replica is the leader", "'vote' is missing");
        assertThat(files.hasLog()).isTrue();

        node.peerLeads(partition, true);
        restart(); // skips the pause after a failure
        step();
        step();
        assertThat(files.aside().resolve("log")).isNotEmptyDirectory();
        assertThat(assigned().getPhase()).isEqualTo(Phase.PHASE_FENCED);
    }

    @Test
    void deletesItsFilesWhenTheReplicaHasMovedAway() {
        openWithARecord();
        node.change(partition, now -> now.toBuilder().removeCopies(0).build());
        step();

        assertThat(lifecycle.isDeleted()).isTrue();
        assertThat(ReplicaFiles.root(directory)).isEmptyDirectory();
    }

    @Test
    void theSurvivorOfASharedIdIsDeletedLikeAnyOtherReplica() {
        LogState twin = partition.toBuilder().setName("twin").setRevision(0).build();
        node.commit(Catalogue.command(Change.newBuilder().addPut(twin).build()));
        Change.Builder deletion = Change.newBuilder().setFormat(ClusterFormat.ALLOCATED_IDS);
        node.commit(Catalogue.command(deletion.addDelete(node.current(twin)).build()));
        openWithARecord();
        restart();

        node.delete(partition);
        step();

        assertThat(lifecycle.isDeleted()).isTrue();
        assertThat(ReplicaFiles.root(directory)).isEmptyDirectory();
    }

    @Test
    void keepsItsFilesAfterARecoveryOnAnotherNodeUntilThePartitionIsDeleted() {
        openWithARecord();
        node.change(partition, now -> Catalogue.seeded(now, "b"));
        step();
        assertThat(files.aside().resolve("log")).isNotEmptyDirectory();

        node.delete(partition);
        restart();
        step();
        assertThat(ReplicaFiles.root(directory)).isEmptyDirectory();
    }

    @Test
    void keepsTheFilesOfAPartitionThatTheCatalogueMayHaveLostInAConflict() throws IOException {
        openWithARecord();
        restart();
        Files.createDirectory(directory.resolve("conflict-1"));
        node.delete(partition);
        step();

        assertThat(Path.of(files.directory() + ".conflict-1", "log")).isNotEmptyDirectory();
    }

    @Test
    void seedsANewGenerationWithItsRecords() {
        openWithARecord();
        node.change(partition, now -> Catalogue.seeded(now, "a"));
        step();
        step();

        assertThat(assigned().getPhase()).isEqualTo(Phase.PHASE_VOTER);
        assertThat(node.current(partition).getRecoveries(0).getEnd()).isEqualTo(1);
        assertHasTheRecord();
    }

    @Test
    void aSeedWithoutFilesSaysWhatToDo() {
        node.change(partition, now -> Catalogue.seeded(now, "a"));
        step();

        assertThat(problem()).contains("copy another replica's files into logs/0000000000000001");
    }
}
