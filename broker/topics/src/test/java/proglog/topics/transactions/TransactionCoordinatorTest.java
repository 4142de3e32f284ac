package proglog.topics.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.topics.partition.LoneReplica.deadline;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;
import proglog.LoggedLines;
import proglog.OutcomeUnknownException;
import proglog.grpc.RejectedException;
import proglog.topics.DoubtedClock;
import proglog.topics.InstantRaft;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.catalogue.TestCatalogue;
import proglog.topics.replicas.ScriptedNode;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Group;
import proglog.topics.v1.JoinRequest;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;
import proglog.topics.v1.TransactionState;

/// The coordinator without disks. [TransactionalReplicaTest] has it on a real replica.
final class TransactionCoordinatorTest {

    private static final int TIMEOUT_MILLIS = 600_000;

    private final List<Group> committed = new CopyOnWriteArrayList<>();
    private final TransactionStore store = new TransactionStore(committed::add);
    private final InstantRaft engine =
            new InstantRaft(command -> store.apply(CommandKind.content(command)));
    private final InstantRaft guarded =
            new InstantRaft(command -> {
                var _ = engine.consensus().propose(1, command);
            });
    private final List<Marker.Kind> delivered = new CopyOnWriteArrayList<>();
    private final AtomicLong millis = new AtomicLong(1000);
    private final AtomicLong producerIds = new AtomicLong();
    private volatile Duration doubt = Duration.ZERO;
    private AgeClock ageClock = AgeClock.RUNNING;
    private TransactionCoordinator coordinator = coordinator(1 << 20);

    private TransactionCoordinator coordinator(long maxBytes) {
        return new TransactionCoordinator(
                new TransactionCoordinator.Host(
                        guarded.consensus(),
                        engine.consensus(),
                        0,
                        producerIds::incrementAndGet,
                        new DoubtedClock(() -> Instant.ofEpochMilli(millis.get()), () -> doubt),
                        () -> ageClock,
                        maxBytes),
                store,
                new Deliveries((request, _) -> delivered.add(request.getMarker().getKind())));
    }

    private TransactionState change(String id, Function<Transaction, TransactionState> rule) {
        return coordinator.change(id, rule, deadline());
    }

    private void init(String id) {
        init(id, "", Optional.empty());
    }

    private ProducerEpoch init(String id, String principal, Optional<ProducerEpoch> present) {
        return change(
                        id,
                        one ->
                                store.evicted()
                                        .init(
                                                one,
                                                principal,
                                                TIMEOUT_MILLIS,
                                                present,
                                                ageClock,
                                                Instant.ofEpochMilli(millis.get()).minus(doubt)))
                .getProducer();
    }

    private ProducerEpoch start(String id, String principal) {
        return init(id, principal, Optional.empty());
    }

    // Takes new ids until one has to wait, and returns their number.
    private int flood(String prefix, String principal) {
        for (int taken = 0; ; taken++) {
            try {
                millis.incrementAndGet();
                start(prefix + taken, principal);
            } catch (RejectedException full) {
                assertThat(full).hasMessageContainingAll(principal, "a new one waits");
                return taken;
            }
        }
    }

    private void sweepAfter(Duration idle) {
        millis.addAndGet(idle.toMillis());
        coordinator.sweep();
    }

    private Marker join(String id) {
        return coordinator.join(
                JoinRequest.newBuilder()
                        .setId(id)
                        .setProducer(store.find(id).getProducer())
                        .putPartitions(7, "orders")
                        .setAdds(true)
                        .build(),
                deadline());
    }

    private Marker begin(String id) {
        init(id);
        return join(id);
    }

    private static TransactionState commit(Transaction one) {
        return one.end(
                one.state().getProducer(), Transaction.Result.COMMIT, Transaction.Version.TV_1);
    }

    private void sendOffset(String id, String group, long partition, int metadata) {
        Group offsets =
                Group.newBuilder()
                        .setName(group)
                        .putCommits(
                                partition,
                                Commit.newBuilder().setMetadata("m".repeat(metadata)).build())
                        .build();
        change(
                id,
                one ->
                        one.commitOffsets(
                                one.state().getProducer(), offsets, Transaction.AddMode.ADD));
    }

    private void tickUntil(BooleanSupplier condition) {
        ScriptedNode.await(() -> {
            coordinator.tick();
            return condition.getAsBoolean();
        });
    }

    @Test
    void aCommitMovesItsOffsetsAndDeliversOneMarker() {
        begin("app");
        sendOffset("app", "billing", 7, 0);
        assertThat(committed).isEmpty();

        change("app", TransactionCoordinatorTest::commit);
        assertThat(committed).map(Group::getName).containsExactly("billing");
        ScriptedNode.await(() -> !delivered.isEmpty());
        tickUntil(() -> store.unfinished().isEmpty());

        assertThat(delivered).containsExactly(Marker.Kind.KIND_COMMIT);
        assertThat(coordinator.all(deadline()))
                .map(TransactionState::getPhase)
                .containsExactly(TransactionState.Phase.PHASE_COMPLETE_COMMIT);
    }

    @Test
    void aNewCoordinatorDeliversTheLastMarkerBeforeTheNextTransactionBegins() {
        Marker first = begin("app");
        TransactionState ongoing = store.find("app");
        store.apply(
                ongoing.toBuilder()
                        .setRevision(ongoing.getRevision() + 1)
                        .setPhase(TransactionState.Phase.PHASE_PREPARE_COMMIT)
                        .build()
                        .toByteString()
                        .asReadOnlyByteBuffer());

        assertThat(join("app").getNumber()).isEqualTo(first.getNumber() + 1);
        assertThat(delivered).containsExactly(Marker.Kind.KIND_COMMIT);
    }

    @Test
    void onlyAResponseThatMayBeStaleWaitsForABarrier() {
        Marker open = begin("app");
        assertThat(join("app")).isEqualTo(open);
        assertThat(coordinator.resolve(open, deadline())).isEqualTo(open);
        assertThat(guarded.barriers).hasValue(0);

        assertThat(change("app", Transaction::state)).isEqualTo(store.find("app"));
        assertThat(guarded.barriers).hasValue(1);
        assertThatThrownBy(() -> join("unknown")).isInstanceOf(RejectedException.class);
        assertThat(guarded.barriers).hasValue(2);

        guarded.leads = false;
        assertThatThrownBy(() -> join("app"))
                .hasMessageContaining("not the transaction coordinator");
    }

    @Test
    void aChangeThatLosesToAnEarlierProposalIsJudgedAgain() {
        begin("app");
        List<Supplier<CompletableFuture<?>>> late = new ArrayList<>();
        TransactionCoordinator.Guard delaying =
                proposal -> {
                    late.add(proposal);
                    return CompletableFuture.failedFuture(new OutcomeUnknownException("late"));
                };
        assertThatThrownBy(
                        () -> coordinator.change("app", one -> one.abort(1), delaying, deadline()))
                .isInstanceOf(OutcomeUnknownException.class);
        TransactionCoordinator.Guard overtaken =
                proposal -> late.getFirst().get().thenCompose(_ -> proposal.get());

        assertThatThrownBy(() ->
                        coordinator.change(
                                "app", TransactionCoordinatorTest::commit, overtaken, deadline()))
                .hasMessageContaining("another outcome");
    }

    @Test
    void aFullDiskStillEndsATransaction() {
        begin("app");
        init("idle");
        guarded.isAvailable = false;

        assertThatThrownBy(() -> init("new")).isInstanceOf(LogUnavailableException.class);
        assertThatThrownBy(() -> join("idle")).isInstanceOf(LogUnavailableException.class);
        assertThat(change("app", TransactionCoordinatorTest::commit))
                .matches(Transaction::isPrepared);
    }

    @Test
    void abortsOnlyAnOverdueTransaction() {
        begin("overdue");
        millis.addAndGet(TIMEOUT_MILLIS);
        begin("recent");

        tickUntil(() ->
                store.find("overdue").getPhase() == TransactionState.Phase.PHASE_COMPLETE_ABORT);

        assertThat(store.unfinished()).map(TransactionState::getId).containsExactly("recent");
        assertThat(delivered).containsExactly(Marker.Kind.KIND_ABORT);
    }

    @Test
    void anOperatorAbortsOnlyTheTransactionOfTheProducerThatItNames() {
        Marker open = begin("app");
        Marker abort = open.toBuilder().setKind(Marker.Kind.KIND_ABORT).build();

        var _ = coordinator.resolve(abort.toBuilder().clearProducer().build(), deadline());
        assertThat(store.find("app")).matches(Transaction::isOngoing);

        var _ = coordinator.resolve(abort, deadline());
        assertThat(coordinator.resolve(open, deadline()).getKind())
                .isEqualTo(Marker.Kind.KIND_ABORT);
    }

    @Test
    void aCommitBringsNoDeletedOffsetBack() {
        begin("app");
        sendOffset("app", "billing", 7, 0);
        sendOffset("app", "billing", 8, 0);
        sendOffset("app", "shipping", 7, 0);

        coordinator.deleteOffsets(
                Group.newBuilder().setName("billing").addForgotten(7).build(),
                Runnable::run,
                deadline());
        coordinator.deleteOffsets(
                Group.newBuilder().setName("shipping").setIsDeleted(true).build(),
                Runnable::run,
                deadline());
        change("app", TransactionCoordinatorTest::commit);

        assertThat(committed).hasSize(1);
        assertThat(committed.getFirst().getCommitsMap()).containsOnlyKeys(8L);
    }

    @Test
    void anIdDoesNotAgeInABackupAndItsExpiryIsLogged() {
        init("idle");
        ageClock =
                TestCatalogue.stopped(ageClock, millis.get())
                        .started(millis.addAndGet(Duration.ofDays(30).toMillis()));
        millis.addAndGet(Duration.ofDays(6).toMillis());
        coordinator.sweep();
        assertThat(store.all()).hasSize(1);

        try (LoggedLines log = LoggedLines.of(IdleIds.class.getName())) {
            millis.addAndGet(Duration.ofDays(1).toMillis());
            coordinator.sweep();

            assertThat(store.all()).isEmpty();
            assertThat(log.lines())
                    .contains(
                            "INFO the transactional id 'idle' has expired; its last use was at"
                                    + " 1970-01-01T00:00:01Z");
        }
    }

    @Test
    void aTimeThatIsNotReachedNeitherExpiresNorEvictsAnId() {
        coordinator = coordinator(20_000);
        int taken = flood("job-", "sink");

        doubt = Duration.ofDays(8);
        sweepAfter(doubt);
        assertThat(store.all()).hasSize(taken);

        doubt = Duration.ZERO;
        coordinator.sweep();
        assertThat(store.all()).isEmpty();
    }

    @Test
    void aTimeThatIsNotReachedUndoesNoFencing() {
        coordinator = coordinator(20_000);
        Optional<ProducerEpoch> fenced = Optional.of(start("job-00", "sink"));
        start("job-00", "sink");
        flood("job-", "sink");
        sweepAfter(Duration.ofMinutes(1));

        doubt = Duration.ofDays(8);
        sweepAfter(doubt);

        assertThatThrownBy(() -> init("job-00", "any", fenced))
                .hasMessageContaining("may have been evicted");
    }

    @Test
    void anIdExpiresAfterAWeekAndFreesItsMemory() throws IOException {
        init("idle");
        begin("open");
        millis.addAndGet(Duration.ofDays(6).toMillis());
        coordinator.sweep();
        store.restore(store.snapshot());
        assertThat(store.finishedHoldings().total())
                .isEqualTo(256 + 3L * store.find("idle").getSerializedSize());

        millis.addAndGet(Duration.ofDays(1).toMillis());
        coordinator.sweep();

        assertThat(store.finishedHoldings().total()).isZero();
        assertThat(store.unfinishedHoldings().total())
                .isEqualTo(TransactionStore.bytes(store.find("open")));
        store.restore(new byte[0]);
        assertThat(store.unfinished()).isEmpty();
    }

    @Test
    void aNewIdWaitsUntilTheIdsThatHaveBeenIdleLongestAreEvicted() {
        coordinator = coordinator(20_000);
        int taken = flood("job-", "sink");
        coordinator.sweep();
        assertThat(store.all()).hasSize(taken);

        millis.addAndGet(Duration.ofMinutes(1).toMillis());
        // The ids of one eviction are deleted side by side, in any order.
        tickUntil(() -> store.all().stream().noneMatch(one -> one.getId().matches("job-[0-3]")));

        assertThat(store.all()).map(TransactionState::getId).contains("job-" + (taken - 1));
        start("job-" + taken, "sink");
    }

    @Test
    void anotherPrincipalsIdsNeitherEvictARunningProducerNorKeepANewOneOut() {
        coordinator = coordinator(20_000);
        ProducerEpoch running = start("job-billing-1", "billing");
        ProducerEpoch fenced = start("job-billing-2", "billing");
        ProducerEpoch successor = start("job-billing-2", "billing");
        sweepAfter(Duration.ofHours(1));

        int taken = flood("job-billing-9", "sink");
        coordinator.sweep(); // only the ids of billing are idle
        start("job-billing-3", "billing");
        sweepAfter(Duration.ofMinutes(1));

        assertThat(store.all()).hasSizeLessThan(taken);
        assertThat(join("job-billing-1").getProducer()).isEqualTo(running);
        assertThat(join("job-billing-2").getProducer()).isEqualTo(successor);
        assertThatThrownBy(() -> init("job-billing-2", "billing", Optional.of(fenced)))
                .hasMessageContaining("has a later producer");
    }

    @Test
    void noEvictionUndoesAFencing() throws IOException {
        coordinator = coordinator(20_000);
        Optional<ProducerEpoch> fenced = Optional.of(start("job-00", "sink"));
        start("job-00", "sink");
        flood("job-", "sink");
        sweepAfter(Duration.ofMinutes(1));
        assertThat(store.find("job-00").getPhase()).isEqualTo(Transaction.DEAD);
        store.restore(store.snapshot());
        ageClock =
                TestCatalogue.stopped(ageClock, millis.get()); // a month in a backup does not count
        ageClock = ageClock.started(millis.addAndGet(Duration.ofDays(30).toMillis()));
        sweepAfter(Duration.ofDays(6));

        assertThatThrownBy(() -> init("job-00", "any", fenced))
                .hasMessageContaining("may have been evicted");
        assertThat(coordinator.all(deadline())).map(TransactionState::getId).doesNotContain("");
        assertThat(init("unrelated", "any", fenced).getEpoch()).as("as in Kafka").isZero();

        sweepAfter(Duration.ofDays(1));
        assertThat(init("job-00", "any", fenced).getEpoch()).as("it would have expired").isZero();
    }

    @Test
    void openTransactionsAreRejectedOnlyForThePrincipalThatHoldsTheMost() {
        start("large-1", "sink");
        start("large-2", "sink");
        start("small", "billing");
        assertThatThrownBy(() -> sendOffset("large-1", "billing", 7, 1 << 20))
                .hasMessageContaining("are limited to");
        sendOffset("large-1", "billing", 7, 5000);
        coordinator = coordinator(store.unfinishedHoldings().total() * 5 / 4);

        assertThatThrownBy(() -> join("large-2"))
                .hasMessageContainingAll("'sink'", "open transactions");
        sendOffset("large-1", "billing", 8, 0);
        assertThatThrownBy(() -> sendOffset("large-1", "billing", 9, 500))
                .hasMessageContaining("open transactions");
        assertThat(join("small").getKind()).isEqualTo(Marker.Kind.KIND_BEGIN);
    }
}
