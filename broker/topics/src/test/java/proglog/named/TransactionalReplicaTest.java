package proglog.named;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.named.LoneReplica.deadline;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.consensus.PeerNetwork;
import proglog.named.v1.Commit;
import proglog.named.v1.Group;
import proglog.named.v1.JoinRequest;
import proglog.named.v1.Marker;
import proglog.named.v1.ProducerEpoch;
import proglog.named.v1.TransactionState;
import proglog.named.v1.TransactionState.Phase;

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
        coordinator = coordinator(Long.MAX_VALUE / 4);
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
                        maxBytes),
                state.transactionalIds(),
                new Deliveries((request, deadline) -> {
                    if (!isReachable) {
                        throw new LogUnavailableException("the partition has no leader");
                    }
                    state.markers().end(request.getMarker(), deadline);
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
                                KafkaBatch.validate(batch.buffer(), KafkaBatch.MAX_WEIGHT, true)
                                        .toBatch(),
                                deadline());
    }

    private void end(String id, ProducerEpoch producer, boolean commits) {
        var _ = coordinator.change(id, one -> one.end(producer, commits, true), deadline());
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
        assertThat(replica.partition().compactedEnd()).isEqualTo(3);
        assertThat(replica.records().keySet()).containsExactly(0L, 2L, 3L, 4L);

        end("slow", slow, true);
        tickUntil("slow", Phase.PHASE_COMPLETE_COMMIT);
        assertThat(replica.clean()).isTrue();
        assertThat(replica.records().keySet()).containsExactly(2L, 4L);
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
                        "app", one -> one.commitOffsets(producer, offsets, true), deadline());
        assertThat(groups()).isEmpty();
        replica.snapshot();
        close();
        open();
        assertThat(replica.state().transactions().committedFrom(0))
                .isEqualTo(new Committed(1, List.of(new OffsetRange(0, 1))));

        isReachable = false;
        end("app", producer, true);
        assertThat(groups()).containsEntry("billing", offsets);
        close();
        open();
        isReachable = true;
        tickUntil("app", Phase.PHASE_COMPLETE_COMMIT);
        replica.await(() -> replica.state().transactions().committedFrom(1).end() == 2);
    }

    private Map<String, Group> groups() {
        return new GroupStore(replica.log().consensus(), replica.state().groups()).groups();
    }

    @Test
    void anOverdueTransactionIsAbortedAndAnIdleIdIsDeleted() {
        ProducerEpoch producer = begin("app");
        append(producer, 0, "a");
        now = now.plusSeconds(60);
        tickUntil("app", Phase.PHASE_COMPLETE_ABORT);

        assertThat(replica.state().transactions().isAborted(0)).isTrue();
        assertThatThrownBy(() -> append(producer, 1, "b"))
                .hasMessageContaining("no open transaction");

        now = now.plus(Duration.ofDays(7));
        coordinator.sweep();
        assertThat(coordinator.all(deadline())).isEmpty();
        assertThat(replica.state().transactionalIds().bytes()).isZero();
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
                                "app", one -> one.end(producer, true, true), delaying, deadline()))
                .isInstanceOf(OutcomeUnknownException.class);
        var _ = coordinator.change("app", one -> one.abort(1), deadline());
        var _ = deadline().await(held.getFirst().get());
        tickUntil("app", Phase.PHASE_COMPLETE_ABORT);

        assertThat(delivered).map(Marker::getKind).containsOnly(Marker.Kind.KIND_ABORT);
    }

    @Test
    void aFullCoordinatorRejectsNewIdsAndStillEndsTransactions() {
        ProducerEpoch producer = begin("app");
        coordinator = coordinator(1);

        assertThatThrownBy(() -> begin("other")).hasMessageContaining("reuse ids, or raise -Xmx");
        TransactionState decided =
                coordinator.change("app", one -> one.end(producer, true, true), deadline());
        assertThat(decided.getPhase()).isEqualTo(Phase.PHASE_PREPARE_COMMIT);
    }
}
