package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.ConfirmedOffsets;
import proglog.OffsetRange;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.loadbalance.Message;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.decisions.NodeEvent;
import proglog.topics.partition.LoneReplica;
import proglog.topics.partition.Partition;
import proglog.topics.v1.Change;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// The core and its driver on real files.
@Tag("seconds")
final class ReplicaLifecycleTest {

    private static final long ID = 1;

    @AutoClose private static PeerNetwork network;

    @TempDir Path directory;
    private ScriptedNode node;
    private PartitionEntry partition;
    private ReplicaFiles files;
    private Optional<ScriptedNode.Running> running = Optional.empty();

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @BeforeEach
    void create() {
        node = new ScriptedNode(network, directory);
        partition = node.create(ID, "a", "b", "c");
        files = ReplicaFiles.of(directory, ID);
    }

    @AfterEach
    void stop() {
        running.ifPresent(ScriptedNode.Running::close);
        running = Optional.empty();
    }

    // Starts the node, unless it runs.
    private void runUntil(BooleanSupplier condition) {
        running = running.or(() -> Optional.of(node.start(Duration.ZERO)));
        ScriptedNode.await(condition);
    }

    private Optional<Replica> open() {
        return running.orElseThrow().reconciler().replicas().stream().findAny();
    }

    private boolean hasNoFiles() {
        return assertDoesNotThrow(() -> ReplicaFiles.ids(directory)).isEmpty();
    }

    private ReplicatedLog opened() {
        runUntil(() -> open().isPresent());
        ReplicatedLog opened = open().orElseThrow().log();
        var _ = opened.consensus().awaitLeader(Duration.ofSeconds(30));
        return opened;
    }

    private void openWithARecord() {
        var _ = opened().append(Message.of("value").toEnvelope());
    }

    private void assertHasTheRecord() {
        assertThat(ConfirmedOffsets.of(opened(), LoneReplica.deadline()))
                .isEqualTo(new OffsetRange(0, 1));
    }

    private ReplicaEntry assigned() {
        return Assignments.on(node.current(partition), "a").orElseThrow();
    }

    private void assign(Consumer<ReplicaEntry.Builder> change) {
        node.change(partition, now -> Assignments.with(now, "a", change));
    }

    private String problem() {
        return node.link.status(ID).map(one -> one.report().getProblem()).orElse("");
    }

    @Test
    void recordsItsTicketInTheCatalogue() throws IOException {
        var _ = opened();

        assertThat(files.ticket()).contains(assigned().getTicket());
        assertThat(assigned().getPhase()).isEqualTo(Phase.PHASE_FOUNDER);
        assertThat(files.isUnopened()).isFalse();
    }

    @Test
    void proposesTheSameTicketAgainAfterACrash() throws IOException {
        long ticket = files.newTicket(partition);
        var _ = opened();

        assertThat(assigned().getTicket()).isEqualTo(ticket);
    }

    @Test
    void keepsItsRecordsForTheNextStart() {
        openWithARecord();
        stop();

        assertHasTheRecord();
    }

    @Test
    void wakesWaitingFetchesOnceTheReplicaIsClosed() {
        openWithARecord();
        Partition replica = open().orElseThrow().partition();
        var sawNoLeader = new AtomicBoolean();
        var _ =
                replica.watch(() ->
                        sawNoLeader.compareAndSet(
                                false, !replica.log().consensus().leadership().isSelf()));
        node.delete(partition);
        runUntil(this::hasNoFiles);

        assertThat(sawNoLeader).isTrue();
    }

    @Test
    void aReplicaThatHasLostItsFilesIsFencedUntilTheLeaderAdmitsIt() {
        assign(replica -> replica.setTicket(7));
        runUntil(() -> assigned().getPhase() == Phase.PHASE_FENCED);
        assertThat(open()).isEmpty();

        assign(replica -> replica.setPhase(Phase.PHASE_JOINING));
        runUntil(() -> open().isPresent());
    }

    @Test
    void aLeavingReplicaDoesNotReplaceLostFiles() {
        assign(replica -> replica.setTicket(7).setIsLeaving(true));
        runUntil(() -> problem().equals("it has lost its files, and is leaving"));

        assertThat(files.directory()).doesNotExist();
    }

    @Test
    void aReplicaWhoseMoveWasCancelledIsOpenOnlyWhileNoOtherNodeLeads() {
        var _ = opened();
        assign(replica -> replica.setPhase(Phase.PHASE_JOINING).setIsLeaving(true));
        node.peerLeads(partition, true);
        runUntil(() -> open().isEmpty());

        node.peerLeads(partition, false);
        runUntil(() -> open().isPresent());
    }

    @Test
    void setsCorruptFilesAsideOnlyWhenAnotherNodeLeads() throws IOException {
        openWithARecord();
        stop();
        Files.delete(files.directory().resolve("vote"));
        runUntil(() -> !problem().isEmpty());
        assertThat(problem()).contains("no other replica is the leader", "'vote' is missing");
        assertThat(files.hasLog()).isTrue();

        stop(); // skips the pause after a failure
        node.peerLeads(partition, true);
        runUntil(() -> assigned().getPhase() == Phase.PHASE_FENCED);
        assertThat(files.aside().resolve("log")).isNotEmptyDirectory();
    }

    @Test
    void anOnlyReplicaThatHasLostItsVoteGoesOnInALaterTerm() throws IOException {
        seedEmpty();
        openWithARecord();
        long term = opened().consensus().leadership().term();
        stop();
        Files.delete(files.directory().resolve("vote"));

        assertHasTheRecord();
        assertThat(opened().consensus().leadership().term()).isGreaterThan(term);
    }

    @Test
    void deletesItsFilesWhenTheReplicaHasMovedAway() {
        openWithARecord();
        node.change(partition, now -> now.toBuilder().removeReplicas(0).build());
        runUntil(this::hasNoFiles);

        assertThat(ReplicaFiles.root(directory)).isEmptyDirectory();
    }

    @Test
    void theSurvivorOfASharedIdIsDeletedLikeAnyOtherReplica() {
        PartitionEntry twin = partition.toBuilder().setName("twin").setRevision(0).build();
        node.commit(Change.newBuilder().addPut(twin));
        Change.Builder deletion = Change.newBuilder().setFormat(ClusterFormat.ALLOCATED_IDS);
        node.commit(Catalogue.command(deletion.addDelete(node.current(twin)).build()));
        openWithARecord();
        stop();

        node.delete(partition);
        runUntil(this::hasNoFiles);

        assertThat(ReplicaFiles.root(directory)).isEmptyDirectory();
    }

    @Test
    void keepsItsFilesAfterARecoveryOnAnotherNodeUntilThePartitionIsDeleted() {
        openWithARecord();
        node.change(partition, now -> Catalogue.seeded(now, "b"));
        runUntil(() -> Files.notExists(files.directory()));
        assertThat(files.aside().resolve("log")).isNotEmptyDirectory();

        stop();
        node.delete(partition);
        runUntil(this::hasNoFiles);
        assertThat(ReplicaFiles.root(directory)).isEmptyDirectory();
    }

    @Test
    void keepsTheFilesOfAPartitionThatTheCatalogueMayHaveLostInAConflict() throws IOException {
        openWithARecord();
        stop();
        Files.createDirectory(directory.resolve("conflict-1"));
        node.delete(partition);
        runUntil(this::hasNoFiles);

        assertThat(Path.of(files.directory() + ".conflict-1", "log")).isNotEmptyDirectory();
    }

    @Test
    void seedsANewGenerationWithItsRecords() {
        openWithARecord();
        node.change(partition, now -> Catalogue.seeded(now, "a"));
        runUntil(() -> assigned().getPhase() == Phase.PHASE_VOTER);

        assertThat(node.current(partition).getRecoveries(0).getEnd()).isEqualTo(1);
        assertHasTheRecord();
    }

    private void seedEmpty() {
        node.change(partition, now -> Catalogue.seeded(now, "a"));
        assign(seed -> seed.setMayBeEmpty(true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"no files", "a ticket", "born files", "born files that were opened"})
    void aRecoveryFromAReplicaWithoutEntriesGoesOnEmpty(String past) throws IOException {
        if (past.startsWith("born")) {
            node.change(
                    partition,
                    now ->
                            Assignments.born(now).toBuilder()
                                    .addFounders(
                                            now.getFounders(0).toBuilder()
                                                    .setName("b")
                                                    .setRaftAddr("127.0.0.1:0"))
                                    .build());
        }
        if (past.endsWith("opened")) {
            runUntil(() -> open().isPresent());
            node.link.post(new NodeEvent.FilesPaused(true));
        } else if (!past.equals("no files")) {
            var _ = files.newTicket(node.current(partition));
        }
        seedEmpty();
        node.link.post(new NodeEvent.FilesPaused(false));
        runUntil(() -> assigned().getPhase() == Phase.PHASE_VOTER);

        openWithARecord();

        assertHasTheRecord();
        Recovery recovery = node.current(partition).getRecoveries(0);
        assertThat(recovery.getEnd()).isZero();
        assertThat(opened().consensus().leadership().term()).isGreaterThan(recovery.getEpoch());
        assertThat(assigned().getMayBeEmpty()).isFalse();
    }

    @Test
    void aSeedWithoutFilesSaysWhatToDo() {
        node.change(partition, now -> Catalogue.seeded(now, "a"));
        runUntil(() -> !problem().isEmpty());

        assertThat(problem()).contains("copy another replica's files into logs/0000000000000001");
    }

    // With that problem, a repeated `log recover` would begin yet another generation.
    @Test
    void aRecoveryDoesNotReportTheProblemThatItEnds() {
        node.change(partition, now -> Catalogue.seeded(now, "a"));
        runUntil(() -> !problem().isEmpty());
        node.link.post(new NodeEvent.FilesPaused(true));

        node.change(
                partition,
                now ->
                        Assignments.with(
                                Catalogue.seeded(now, "a"), "a", seed -> seed.setMayBeEmpty(true)));
        String group = Assignments.group(node.current(partition));
        runUntil(() -> node.link.status(ID).filter(one -> one.group().equals(group)).isPresent());

        assertThat(problem()).isEmpty();
    }
}
