package proglog.topics.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static proglog.topics.transactions.Transaction.AddMode.ADD;
import static proglog.topics.transactions.Transaction.AddMode.VERIFY_ONLY;
import static proglog.topics.transactions.Transaction.Result.ABORT;
import static proglog.topics.transactions.Transaction.Result.COMMIT;
import static proglog.topics.transactions.Transaction.Version.TV_1;
import static proglog.topics.transactions.Transaction.Version.TV_2;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.grpc.RejectedException;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.v1.Group;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;
import proglog.topics.v1.TransactionState;
import proglog.topics.v1.TransactionState.Phase;

final class TransactionTest {

    private static final Map<Long, String> ORDERS = Map.of(7L, "orders");
    private static final int TIMEOUT = 60_000;

    private final AtomicLong ids = new AtomicLong();
    private TransactionState state = TransactionState.newBuilder().setId("app").build();
    private ProducerEpoch producer = ProducerEpoch.getDefaultInstance();
    private long millis = 1_000_000;
    private int logEpoch;

    private Transaction rules() {
        return new Transaction(state, millis, logEpoch, ids::incrementAndGet);
    }

    private TransactionState apply(Function<Transaction, TransactionState> rule) {
        state = rule.apply(rules());
        return state;
    }

    private String rejection(Function<Transaction, TransactionState> rule) {
        return RejectedException.reasonOf(
                        catchThrowableOfType(RejectedException.class, () -> apply(rule)))
                .orElseThrow();
    }

    private ProducerEpoch init(Optional<ProducerEpoch> present) {
        while (apply(one -> one.init(TIMEOUT, present)).getPhase() != Phase.PHASE_EMPTY) {
            complete();
        }
        return state.getProducer();
    }

    private void complete() {
        state = Transaction.completed(state);
    }

    private void begin() {
        var _ = apply(one -> one.join(producer, ORDERS, ADD));
    }

    @BeforeEach
    void initFirstProducer() {
        producer = init(Optional.empty());
    }

    @Test
    void aSuccessorAbortsAndFencesTheProducerBefore() {
        assertThat(producer.getEpoch()).isZero();
        begin();
        assertThat(apply(one -> one.init(TIMEOUT, Optional.empty())).getPhase())
                .isEqualTo(Phase.PHASE_PREPARE_ABORT);
        assertThat(rejection(one -> one.init(TIMEOUT, Optional.empty())))
                .isEqualTo("CONCURRENT_TRANSACTIONS");
        complete();
        ProducerEpoch successor = init(Optional.empty());
        var _ = apply(one -> one.join(successor, ORDERS, ADD));

        assertThat(rejection(one -> one.join(producer, ORDERS, ADD))).isEqualTo("PRODUCER_FENCED");
        assertThat(rejection(one -> one.end(producer, ABORT, TV_2))).isEqualTo("PRODUCER_FENCED");
        assertThat(rejection(one -> one.init(TIMEOUT, Optional.of(producer))))
                .isEqualTo("PRODUCER_FENCED");
        assertThat(state.getPhase()).isEqualTo(Phase.PHASE_ONGOING);
    }

    @Test
    void aRetriedEndGetsTheSameResultAndALateOneIsFenced() {
        begin();
        TransactionState decided = apply(one -> one.end(producer, COMMIT, TV_2));
        assertThat(apply(one -> one.end(producer, COMMIT, TV_2))).isEqualTo(decided);
        assertThat(rejection(one -> one.end(producer, ABORT, TV_2))).isEqualTo("INVALID_TXN_STATE");
        assertThat(rejection(one -> one.join(decided.getProducer(), ORDERS, ADD)))
                .isEqualTo("CONCURRENT_TRANSACTIONS");

        complete();
        var _ = apply(one -> one.join(decided.getProducer(), ORDERS, ADD));
        assertThat(rejection(one -> one.end(producer, COMMIT, TV_2))).isEqualTo("PRODUCER_FENCED");
        assertThat(state.getNumber()).isEqualTo(decided.getNumber() + 1);
    }

    @Test
    void aRequestForANewEpochMayBeRepeatedBetweenTheTransactionsOfThatEpoch() {
        Optional<ProducerEpoch> before = Optional.of(producer);
        producer = init(before);
        begin();
        assertThat(rejection(one -> one.init(TIMEOUT, before))).isEqualTo("PRODUCER_FENCED");
        var _ = apply(one -> one.end(producer, COMMIT, TV_1));
        complete();

        assertThat(init(before)).isEqualTo(producer);
        var _ = init(Optional.empty());
        assertThat(rejection(one -> one.init(TIMEOUT, before))).isEqualTo("PRODUCER_FENCED");
    }

    // Flink commits again after a restart, with a producer that has negotiated nothing.
    @Test
    void aCommitMayBeRepeatedWithoutKip890() {
        begin();
        var _ = apply(one -> one.end(producer, COMMIT, TV_2));
        complete();

        assertThat(apply(one -> one.end(producer, COMMIT, TV_1)).getPhase())
                .isEqualTo(Phase.PHASE_COMPLETE_COMMIT);
    }

    @Test
    void anOldClientKeepsItsEpochAndMustAddWhatItUses() {
        Group offsets = Group.newBuilder().setName("billing").build();
        assertThat(rejection(one -> one.join(producer, ORDERS, VERIFY_ONLY)))
                .isEqualTo("INVALID_TXN_STATE");
        assertThat(rejection(one -> one.end(producer, ABORT, TV_1))).isEqualTo("INVALID_TXN_STATE");
        begin();
        assertThat(rejection(one -> one.join(producer, Map.of(8L, "other"), VERIFY_ONLY)))
                .isEqualTo("INVALID_TXN_STATE");
        assertThat(rejection(one -> one.commitOffsets(producer, offsets, VERIFY_ONLY)))
                .isEqualTo("INVALID_TXN_STATE");

        TransactionState decided = apply(one -> one.end(producer, COMMIT, TV_1));
        assertThat(decided.getProducer()).isEqualTo(producer);
        assertThat(apply(one -> one.end(producer, COMMIT, TV_1))).isEqualTo(decided);
    }

    @Test
    void aCommitIsFencedOnceTheAbortOfItsEpochIsComplete() {
        assertThat(apply(one -> one.end(producer, ABORT, TV_2)).getPhase())
                .isEqualTo(Phase.PHASE_COMPLETE_ABORT);

        assertThat(rejection(one -> one.end(producer, COMMIT, TV_2))).isEqualTo("PRODUCER_FENCED");
    }

    @Test
    void anAbortWithoutATransactionFencesABatchThatIsOnItsWay() {
        assertThat(rejection(one -> one.end(producer, COMMIT, TV_2)))
                .isEqualTo("INVALID_TXN_STATE");
        assertThat(apply(one -> one.end(producer, ABORT, TV_2)).getProducer().getEpoch())
                .isEqualTo(1);
        assertThat(rejection(one -> one.join(producer, ORDERS, ADD))).isEqualTo("PRODUCER_FENCED");
    }

    @Test
    void afterATimeoutTheProducerCannotCommitButMayGoOn() {
        begin();
        millis += TIMEOUT - 5;
        assertThat(rules().timeLeft()).isEqualTo(Duration.ofMillis(5));
        assertThat(apply(one -> one.abort(0)).getPhase()).isEqualTo(Phase.PHASE_ONGOING);
        TransactionState aborted = apply(one -> one.abort(1));
        complete();

        assertThat(rejection(one -> one.end(producer, COMMIT, TV_2))).isEqualTo("PRODUCER_FENCED");
        assertThat(apply(one -> one.end(producer, ABORT, TV_2)).getProducer())
                .isEqualTo(aborted.getProducer());
        assertThat(init(Optional.of(producer))).isEqualTo(aborted.getProducer());
    }

    @Test
    void aClockThatIsSetBackAddsNoTime() {
        begin();
        millis -= 500_000;

        assertThat(rules().timeLeft()).isEqualTo(Duration.ofMillis(TIMEOUT));
    }

    @Test
    void theEpochOverflowsIntoANewProducerId() {
        Set<ProducerEpoch> seen = new HashSet<>();
        for (int i = 0; i < 40_000; i++) {
            assertThat(seen.add(producer) && producer.getEpoch() < Short.MAX_VALUE).isTrue();
            begin();
            TransactionState decided = apply(one -> one.end(producer, COMMIT, TV_2));
            assertThat(Transaction.marker(decided).getProducer()).isEqualTo(producer);
            complete();
            assertThat(apply(one -> one.end(producer, COMMIT, TV_2)).getProducer())
                    .isEqualTo(decided.getProducer());
            producer = decided.getProducer();
        }
        assertThat(producer.getId()).isEqualTo(2);
    }

    @Test
    void afterARestoreTheTransactionIsAbortedAndTheIdGetsANewProducerId() {
        begin();
        logEpoch = 94;

        assertThat(rules().timeLeft()).isZero();
        assertThat(rejection(one -> one.end(producer, COMMIT, TV_2))).isEqualTo("PRODUCER_FENCED");
        assertThat(init(Optional.of(producer)).getId()).isNotEqualTo(producer.getId());
    }

    @Test
    void aPartitionLearnsTheOutcomeOfTheLatestTransactionAndAbortsAnyOther() {
        begin();
        Marker open = Transaction.marker(state);
        assertThat(rules().resolve(open)).isEqualTo(open);
        var _ = apply(one -> one.end(producer, COMMIT, TV_2));
        complete();

        assertThat(rules().resolve(open).getKind()).isEqualTo(Marker.Kind.KIND_COMMIT);
        assertThat(rules().resolve(open.toBuilder().setNumber(2).build()).getKind())
                .isEqualTo(Marker.Kind.KIND_ABORT);
    }

    private boolean isEvictedAfter(Duration idle) {
        Transaction later =
                new Transaction(
                        state, state.getMillis() + idle.toMillis(), 0, ids::incrementAndGet);
        return later.evict().getPhase() == Transaction.DEAD;
    }

    @Test
    void aCommitCanBeRepeatedForItsTimeoutBeforeItsIdIsEvicted() {
        producer = apply(one -> one.init(3_600_000, Optional.empty())).getProducer();
        assertThat(isEvictedAfter(Duration.ofSeconds(59))).isFalse();
        assertThat(isEvictedAfter(Duration.ofMinutes(1))).isTrue();
        begin();
        assertThat(isEvictedAfter(Duration.ofDays(9))).isFalse();
        var _ = apply(one -> one.end(producer, COMMIT, TV_1));
        assertThat(isEvictedAfter(Duration.ofDays(9))).isFalse();
        complete();

        assertThat(isEvictedAfter(Duration.ofMinutes(59))).isFalse();
        assertThat(isEvictedAfter(Duration.ofHours(1))).isTrue();
    }

    @Test
    void onlyAnIdleIdExpires() {
        millis += Duration.ofDays(7).toMillis();
        begin();
        assertThat(apply(one -> one.expire(AgeClock.RUNNING)).getPhase())
                .isEqualTo(Phase.PHASE_ONGOING);
        var _ = apply(one -> one.end(producer, COMMIT, TV_1));
        complete();

        assertThat(apply(one -> one.expire(AgeClock.RUNNING)).getPhase())
                .isEqualTo(Phase.PHASE_UNSPECIFIED);
        assertThat(rejection(one -> one.join(producer, ORDERS, ADD)))
                .isEqualTo("INVALID_PRODUCER_ID_MAPPING");
    }
}
