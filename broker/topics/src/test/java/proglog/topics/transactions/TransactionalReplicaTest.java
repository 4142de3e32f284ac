package proglog.topics.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static proglog.topics.partition.LoneReplica.deadline;
import static proglog.topics.transactions.Transaction.AddMode.ADD;
import static proglog.topics.transactions.Transaction.Result.ABORT;
import static proglog.topics.transactions.Transaction.Result.COMMIT;
import static proglog.topics.transactions.Transaction.Version.TV_2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.LogCursor;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.PeerNetwork;
import proglog.consensus.jraft.JRaftGroups;
import proglog.consensus.jraft.NodeFiles;
import proglog.grpc.RejectedException;
import proglog.loadbalance.Message;
import proglog.storage.DurableFiles;
import proglog.storage.SealedStore;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.groups.GroupStore;
import proglog.topics.partition.ActiveProducer;
import proglog.topics.partition.CommittedLog;
import proglog.topics.partition.Eviction;
import proglog.topics.partition.KafkaBatch;
import proglog.topics.partition.LoneReplica;
import proglog.topics.partition.Partition;
import proglog.topics.partition.ReplicaState;
import proglog.topics.partition.UncommittedLog;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Group;
import proglog.topics.v1.JoinRequest;
import proglog.topics.v1.Marker;
import proglog.topics.v1.PartitionTransactionsState;
import proglog.topics.v1.ProducerEpoch;
import proglog.topics.v1.TransactionState;
import proglog.topics.v1.TransactionState.Phase;

/// One replica on the real engine is both the partition and the coordinator's store.
final class TransactionalReplicaTest {

    private static final Map<Long, String> ORDERS = Map.of(7L, "orders");
    private static PeerNetwork network;

    @TempDir Path directory;
    private final AtomicLong ids = new AtomicLong();
    private final List<Marker> delivered = new CopyOnWriteArrayList<>();
    private volatile Instant now = Instant.now();
    private volatile boolean isReachable = true;
    private LoneReplica replica;
    private TransactionCoordinator coordinator;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @AfterAll
    static void stopListening() {
        network.close();
    }

    @BeforeEach
    void open() throws IOException {
        replica = LoneReplica.open(network, directory, LoneReplica.compacted().build(), () -> now);
        coordinator = coordinator(1 << 30);
    }

    @AfterEach
    void close() {
        replica.close();
    }

    private TransactionCoordinator coordinator(long maxBytes) {
        ReplicaState state = replica.state();
        return new TransactionCoordinator(
                new TransactionCoordinator.Host(
                        replica.log().consensus(),
                        state.engine(),
                        0,
                        ids::incrementAndGet,
                        () -> now,
                        () -> AgeClock.RUNNING,
                        maxBytes),
                state.transactionalIds(),
                new Deliveries((request, deadline) -> {
                    if (!isReachable) {
                        throw new LogUnavailableException("the partition has no leader");
                    }
                    replica.partition().end(request.getMarker(), deadline);
                    delivered.add(request.getMarker());
                }));
    }

    private ProducerEpoch begin(String id) {
        ProducerEpoch producer =
                coordinator
                        .change(id, one -> one.init(60_000, Optional.empty()), deadline())
                        .getProducer();
        replica.state()
                .markers()
                .begin(
                        coordinator.join(
                                JoinRequest.newBuilder()
                                        .setId(id)
                                        .setProducer(producer)
                                        .putAllPartitions(ORDERS)
                                        .setAdds(true)
                                        .build(),
                                deadline()));
        return producer;
    }

    private void append(ProducerEpoch producer, int sequence, String key) {
        MemoryRecords batch =
                MemoryRecords.withTransactionalRecords(
                        Compression.NONE,
                        producer.getId(),
                        (short) producer.getEpoch(),
                        sequence,
                        new SimpleRecord(1, key.getBytes(UTF_8), new byte[1]));
        var _ =
                replica.log()
                        .append(
                                KafkaBatch.validate(batch.buffer(), KafkaBatch.MAX_WEIGHT)
                                        .toBatch(),
                                deadline());
    }

    private void end(String id, ProducerEpoch producer, boolean commits) {
        var _ =
                coordinator.change(
                        id, one -> one.end(producer, commits ? COMMIT : ABORT, TV_2), deadline());
    }

    private void tickUntil(String id, Phase phase) {
        replica.await(() -> {
            coordinator.tick();
            return replica.state().transactionalIds().find(id).getPhase() == phase;
        });
    }

    private void write(String key, boolean commits) {
        ProducerEpoch producer = begin("app");
        append(producer, 0, key);
        end("app", producer, commits);
        tickUntil("app", commits ? Phase.PHASE_COMPLETE_COMMIT : Phase.PHASE_COMPLETE_ABORT);
    }

    @Test
    void anAbortedRecordSupersedesNothingAndCompactionStopsAtAnOpenTransaction() throws Exception {
        write("a", true);
        write("a", false);
        write("b", true);
        write("b", false);
        ProducerEpoch slow = begin("slow");
        append(slow, 0, "a");

        assertThat(replica.clean()).isTrue();
        assertThat(replica.partition().compactedEnd()).isEqualTo(6);
        assertThat(replica.records().keySet()).containsExactly(0L, 4L, 5L, 6L, 7L, 8L);

        end("slow", slow, true);
        tickUntil("slow", Phase.PHASE_COMPLETE_COMMIT);
        assertThat(replica.clean()).isTrue();
        assertThat(replica.records().keySet()).containsExactly(4L, 8L, 9L);
    }

    @Test
    void theLastRecordStaysBeforeItsMarkerEvenIfItIsAnExpiredTombstone() throws Exception {
        var _ = replica.append(List.of(Message.of(Bytes.NULL).withKey("a")));
        ProducerEpoch idle = begin("app");
        end("app", idle, true);
        tickUntil("app", Phase.PHASE_COMPLETE_COMMIT);
        assertThat(replica.clean()).isTrue();
        now = now.plus(Duration.ofDays(2));

        assertThat(replica.clean()).as("nothing can be removed").isFalse();
        assertThat(replica.cleaner().nextStep()).as("a marker is no dirt").isEmpty();
        assertThat(committedOffsets()).containsExactly(0L);
        write("b", true);
        assertThat(replica.clean()).isTrue();

        assertThat(replica.records().keySet()).containsExactly(2L, 3L);
    }

    @Test
    void aStateThatHasDroppedAbortsWhichTheFilesStillHaveLetsNothingCopyThem() throws Exception {
        writeAroundAnAbort();
        restoreStateOfReplicaCompactedTo(6);

        assertRejectsTheRecords();

        replica.snapshot();
        close();
        open();
        assertRejectsTheRecords();

        restoreBackup();
        assertRejectsTheRecords();

        var _ = replica.partition().trim(OptionalLong.of(6), deadline());
        assertThat(replica.clean()).isTrue();
        assertThat(committedOffsets()).containsExactly(6L);
    }

    @Test
    void aStalledCursorSkipsAbortedRecordsThatASnapshotHasBroughtBack() throws Exception {
        writeAroundAnAbort();
        AtomicLong compactedEnd = new AtomicLong(8);
        PartitionTransactions transactions = new PartitionTransactions(compactedEnd::get);
        transactions.restored(7);
        try (LogCursor cursor = replica.followCommitted(transactions)) {
            assertThat(cursor.next().offset()).isZero();

            // Retention deletes the compacted part, and a leader that has none sends its snapshot.
            compactedEnd.set(0);
            transactions.restore(replica.partition().transactions().snapshot(), 0);
            transactions.restored(8);

            assertThat(cursor.next().offset()).isEqualTo(4);
        }
    }

    @Test
    void anEvictionSparesOpenTransactionsAndOutlastsARestart() throws IOException {
        ProducerEpoch open = begin("open");
        append(open, 0, "a");
        write("b", true);
        assertThat(replica.partition().producers()).hasSize(2);

        Consensus<?> raft = replica.state().engine();
        var _ =
                deadline()
                        .await(
                                raft.propose(
                                        raft.leadership().term(),
                                        new Eviction(2, true, OptionalInt.empty()).encode()));
        close();
        open();
        var _ = deadline().await(replica.log().consensus().barrier());

        assertThat(replica.partition().producers())
                .map(ActiveProducer::id)
                .containsExactly(open.getId());
    }

    private void assertRejectsTheRecords() throws Exception {
        Throwable ofCleaner = catchThrowable(replica::clean);
        Throwable ofReader =
                catchThrowable(() -> assertThat(committedOffsets()).doesNotContain(2L));

        assertThat(ofReader).isInstanceOf(LogUnavailableException.class);
        assertThat(ofCleaner).hasMessageContaining("below offset 6 are aborted");
        assertThat(replica.records()).hasSize(8);
    }

    @Test
    void aRestoredBackupHasTheCompactedPartOnWhichItsStateRelies() throws Exception {
        writeAroundAnAbort();
        assertThat(replica.clean()).isTrue();
        write("e", false);
        write("f", true);
        replica.snapshot();

        restoreBackup();

        assertThat(committedOffsets()).containsExactly(0L, 4L, 6L, 10L);
    }

    @Test
    void aCrashMayLeaveTheCompactedPartOfASnapshotBesideAnOlderLog(@TempDir Path older)
            throws Exception {
        write("first", true);
        close();
        copyFiles(directory.resolve("log"), older);
        open();
        writeAroundAnAbort();
        assertThat(replica.clean()).isTrue();
        write("last", true);
        replica.snapshot();
        close();
        Files.copy(replica.compactedFile(), older.resolve(SealedStore.NAME));
        DurableFiles.deleteDirectory(directory.resolve("log"));
        copyFiles(older, Files.createDirectory(directory.resolve("log")));

        open();

        replica.await(() -> replica.log().offsets().next() == 12);
        assertThat(committedOffsets()).containsExactly(0L, 2L, 6L, 8L, 10L);
    }

    private void writeAroundAnAbort() {
        write("a", true);
        write("b", false);
        write("c", true);
        write("d", true);
    }

    private void restoreStateOfReplicaCompactedTo(long offset) throws IOException {
        Map<Byte, byte[]> sections = replica.state().snapshot();
        var transactions = PartitionTransactionsState.parseFrom(sections.get(CommandKind.MARKER));
        sections.put(
                CommandKind.MARKER,
                transactions.toBuilder().clearAborted().setForgotten(offset).build().toByteArray());
        replica.state().restore(sections);
    }

    private void restoreBackup() throws IOException {
        String cluster = new NodeFiles(directory).clusterId();
        ClusterNode self = replica.log().consensus().nodes().getFirst();
        Path linked = Files.createDirectory(directory.resolve("linked"));
        var _ = JRaftGroups.linkSnapshot(replica.state().engine(), linked, LoneReplica.deadline());
        close();
        directory = directory.resolve("restored");
        NodeFiles restored = new NodeFiles(directory);
        copyFiles(linked, restored.beginRestore());
        var _ = restored.finishRestore(ConsensusConfig.of(self, directory), cluster);
        open();
    }

    private static void copyFiles(Path source, Path target) throws IOException {
        try (var files = Files.newDirectoryStream(source)) {
            for (Path file : files) {
                Files.copy(file, target.resolve(file.getFileName()));
            }
        }
    }

    private List<Long> committedOffsets() throws InterruptedException {
        List<Long> offsets = new ArrayList<>();
        Partition partition = replica.partition();
        var committed = new CommittedLog(new UncommittedLog(partition, partition), partition);
        try (LogCursor cursor = committed.follow(replica.log().offsets().first())) {
            while (cursor.isReady()) {
                offsets.add(cursor.next().offset());
            }
        }
        return offsets;
    }

    @Test
    void aNewCoordinatorDeliversADecisionAndARestartKeepsEverything() throws IOException {
        write("a", false);
        ProducerEpoch producer = begin("app");
        append(producer, 0, "b");
        Group offsets =
                Group.newBuilder()
                        .setName("billing")
                        .putCommits(7, Commit.newBuilder().setOffset(42).build())
                        .build();
        var _ =
                coordinator.change(
                        "app", one -> one.commitOffsets(producer, offsets, ADD), deadline());
        assertThat(groups()).isEmpty();
        replica.snapshot();
        close();
        open();
        assertThat(replica.partition().transactions().committedFrom(0))
                .isEqualTo(new Committed(2, List.of(new OffsetRange(0, 2))));

        isReachable = false;
        end("app", producer, true);
        assertThat(groups()).containsEntry("billing", offsets);
        close();
        open();
        isReachable = true;
        tickUntil("app", Phase.PHASE_COMPLETE_COMMIT);
        replica.await(() -> replica.partition().transactions().committedFrom(2).end() == 4);
    }

    @Test
    void aRejectedDeletionOfAGroupKeepsItsPendingOffsets() {
        ProducerEpoch producer = begin("app");
        Group.Builder group = Group.newBuilder().setName("billing");
        Group offsets = group.clone().putCommits(7, Commit.getDefaultInstance()).build();
        var _ =
                coordinator.change(
                        "app", one -> one.commitOffsets(producer, offsets, ADD), deadline());

        assertThatThrownBy(() ->
                        coordinator.deleteOffsets(
                                group.setIsDeleted(true).build(),
                                _ -> {
                                    throw new IllegalStateException("the group has members");
                                },
                                deadline()))
                .hasMessage("the group has members");
        end("app", producer, true);

        assertThat(groups()).containsEntry("billing", offsets);
    }

    private Map<String, Group> groups() {
        return new GroupStore(replica.log().consensus(), replica.state().groups(), Instant::now)
                .groups();
    }

    @Test
    void anOverdueTransactionIsAbortedAndAnIdleIdIsDeleted() {
        ProducerEpoch producer = begin("app");
        append(producer, 0, "a");
        now = now.plusSeconds(60);
        tickUntil("app", Phase.PHASE_COMPLETE_ABORT);

        assertThat(replica.partition().transactions().isAborted(0)).isTrue();
        assertThatThrownBy(() -> append(producer, 1, "b"))
                .hasMessageContaining("no open transaction");

        now = now.plus(Duration.ofDays(7));
        coordinator.sweep();
        assertThat(coordinator.all(deadline())).isEmpty();
        assertThat(replica.state().transactionalIds().finishedHoldings().total()).isZero();
        assertThat(replica.state().transactionalIds().unfinishedHoldings().total()).isZero();
    }

    @Test
    void aProposalWithAnUnknownOutcomeCannotOverwriteALaterDecision() {
        ProducerEpoch producer = begin("app");
        List<Supplier<CompletableFuture<?>>> held = new ArrayList<>();
        TransactionCoordinator.Guard delaying =
                proposal -> {
                    held.add(proposal);
                    return CompletableFuture.failedFuture(new OutcomeUnknownException("delayed"));
                };
        assertThatThrownBy(() ->
                        coordinator.change(
                                "app",
                                one -> one.end(producer, COMMIT, TV_2),
                                delaying,
                                deadline()))
                .isInstanceOf(OutcomeUnknownException.class);
        var _ = coordinator.change("app", one -> one.abort(1), deadline());
        var _ = deadline().await(held.getFirst().get());
        tickUntil("app", Phase.PHASE_COMPLETE_ABORT);

        assertThat(delivered).map(Marker::getKind).containsOnly(Marker.Kind.KIND_ABORT);
    }

    private void init(String id) {
        var _ = coordinator.change(id, one -> one.init(60_000, Optional.empty()), deadline());
    }

    @Test
    void atTheLimitTheIdsThatHaveBeenIdleLongestMakeRoom() {
        var _ = begin("open");
        for (int i = 10; i < 30; i++) {
            now = now.plusSeconds(1);
            init("job-" + i);
        }
        TransactionStore store = replica.state().transactionalIds();
        coordinator = coordinator(store.finishedHoldings().total() / 3 * 4);
        coordinator.sweep();
        assertThatThrownBy(() -> init("job-30"))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejection ->
                                assertThat(RejectedException.reasonOf(rejection))
                                        .contains("COORDINATOR_LOAD_IN_PROGRESS"));
        init("job-10");

        coordinator.tick(); // from here on, the timeout of "open" runs on the real clock
        now = now.plus(Duration.ofHours(1));
        replica.await(() -> {
            coordinator.tick();
            return store.all().size() == 18;
        });
        init("job-30");

        assertThat(store.all())
                .map(TransactionState::getId)
                .contains("open", "job-10", "job-14", "job-30")
                .doesNotContain("job-11", "job-12", "job-13");
    }

    @Test
    void largeTransactionsLeaveRoomForSmallOnesAndForNewIds() {
        coordinator = coordinator(160_000);
        Commit commit = Commit.newBuilder().setMetadata("x".repeat(40_000)).build();
        Group large = Group.newBuilder().setName("billing").putCommits(7, commit).build();
        ProducerEpoch first = begin("first");
        var _ =
                coordinator.change(
                        "first", one -> one.commitOffsets(first, large, ADD), deadline());

        ProducerEpoch second = begin("second");

        assertThatThrownBy(() ->
                        coordinator.change(
                                "second", one -> one.commitOffsets(second, large, ADD), deadline()))
                .hasMessageContaining("for open transactions");
    }

    @Test
    void aFullCoordinatorRejectsNewTransactionsAndStillEndsTransactions() {
        ProducerEpoch producer = begin("app");
        coordinator = coordinator(1);

        assertThatThrownBy(() -> begin("other")).hasMessageContaining("its share");
        TransactionState decided =
                coordinator.change("app", one -> one.end(producer, COMMIT, TV_2), deadline());
        assertThat(decided.getPhase()).isEqualTo(Phase.PHASE_PREPARE_COMMIT);
    }
}
