package proglog.topics.transactions;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import proglog.grpc.RejectedException;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.RejectionReason;
import proglog.topics.v1.Group;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;
import proglog.topics.v1.TransactionState;
import proglog.topics.v1.TransactionState.Phase;

/// The rules for one transactional id. Each method returns the next state, or throws a
/// [RejectedException] with a [RejectionReason]. Immutable.
///
/// ```text
///         InitProducerId    first partition    EndTxn               each partition
///                           or group                                has the marker
///   Dead ──────────▶ Empty ─────────▶ Ongoing ───▶ PrepareCommit ─────────▶ CompleteCommit
///                                        │
///                                        └───────▶ PrepareAbort ──────────▶ CompleteAbort
///                                 EndTxn, the timeout, or a new producer
/// ```
///
/// The phases have Kafka's names. A complete id goes on as an `Empty` one does, and either is
/// `Dead` again when it expires or is evicted.
///
/// Each transaction of an id has a *number*, which its markers carry, and a transaction begins only
/// when the one before is complete. Before a partition's leader takes a producer's first batch, it
/// asks the coordinator for that number. Offsets of groups need no marker: they wait in the state,
/// and the command that commits moves them.
///
/// Under KIP-890 each end also gives the producer a new epoch, so that a late request of one
/// transaction is fenced in the next. The design leaves out two-phase commit (KIP-939).
///
/// @param millis the present time
/// @param logEpoch the present epoch of the groups' partition; see `History`
/// @param producerIds gives an id that no producer has
public record Transaction(
        TransactionState state, long millis, int logEpoch, LongSupplier producerIds) {

    /// What a request does if its partition or group is not in the transaction yet.
    public enum AddMode {
        /// It adds them: `AddPartitionsToTxn`, `AddOffsetsToTxn`, and any write of [Version#TV_2].
        ADD,
        /// It is rejected: a write of [Version#TV_1].
        VERIFY_ONLY
    }

    /// The `transaction.version` of a producer's request.
    public enum Version {
        /// The producer keeps its epoch from one transaction to the next.
        TV_1,
        /// The end of each transaction bumps the producer's epoch, as in KIP-890.
        TV_2
    }

    /// The outcome for which a producer asks.
    public enum Result {
        COMMIT,
        ABORT
    }

    /// How long an idle id is kept, as in Kafka.
    static final Duration EXPIRY = Duration.ofDays(7);

    private static final Duration LEAST_IDLE = Duration.ofMinutes(1);
    private static final int LAST_EPOCH = Short.MAX_VALUE - 1; // as in Kafka

    /// Kafka's name for the phase of an id that is unknown, or is being deleted.
    public static final Phase DEAD = Phase.PHASE_UNSPECIFIED;

    public static boolean isOngoing(TransactionState state) {
        return state.getPhase() == Phase.PHASE_ONGOING;
    }

    /// Whether the transaction is decided, but not complete.
    static boolean isPrepared(TransactionState state) {
        return state.getPhase() == Phase.PHASE_PREPARE_COMMIT
                || state.getPhase() == Phase.PHASE_PREPARE_ABORT;
    }

    /// The marker of the latest transaction: its outcome, or else its beginning.
    static Marker marker(TransactionState state) {
        return Marker.newBuilder()
                .setKind(
                        switch (state.getPhase()) {
                            case PHASE_ONGOING -> Marker.Kind.KIND_BEGIN;
                            case PHASE_PREPARE_COMMIT, PHASE_COMPLETE_COMMIT ->
                                    Marker.Kind.KIND_COMMIT;
                            case PHASE_PREPARE_ABORT,
                                    PHASE_COMPLETE_ABORT,
                                    PHASE_EMPTY,
                                    PHASE_UNSPECIFIED,
                                    UNRECOGNIZED ->
                                    Marker.Kind.KIND_ABORT;
                        })
                .setId(state.getId())
                .setProducer(state.getWriter())
                .setNumber(state.getNumber())
                .setMillis(isOngoing(state) ? state.getBeganMillis() : state.getMillis())
                .build();
    }

    /// The prepared `state` once each partition has its marker.
    static TransactionState completed(TransactionState state) {
        return state.toBuilder()
                .setPhase(
                        state.getPhase() == Phase.PHASE_PREPARE_COMMIT
                                ? Phase.PHASE_COMPLETE_COMMIT
                                : Phase.PHASE_COMPLETE_ABORT)
                .clearPartitions()
                .clearOffsets()
                .build();
    }

    /// One step of `InitProducerId`. The caller repeats it until the phase is `Empty`.
    ///
    /// @param present the producer, if it asks for a new epoch and is not a successor
    TransactionState init(int timeoutMillis, Optional<ProducerEpoch> present) {
        boolean isRetry = present.filter(one -> isPrevious(one) || isEarlier(one)).isPresent();
        if (isLive()
                && !isRetry
                && present.filter(one -> !one.equals(state.getProducer())).isPresent()) {
            throw fenced();
        }
        requireComplete();
        if (isOngoing(state)) {
            return forcedAbort(present.isPresent() ? bumpEpoch() : fenceEpoch());
        }
        TransactionState.Builder next = state.toBuilder();
        if (!isLive()) {
            next.setProducer(newProducer()).clearPrevious().setLogEpoch(logEpoch);
        } else if (!isRetry) {
            next = present.isPresent() ? bumpEpoch() : fenceEpoch();
        }
        return next.setPhase(Phase.PHASE_EMPTY)
                .setTimeoutMillis(timeoutMillis)
                .clearBeganMillis()
                .build();
    }

    // After a restore or a recovery, epochs and numbers may have been used before.
    private boolean isLive() {
        return state.getPhase() != DEAD && state.getLogEpoch() == logEpoch;
    }

    private boolean isPrevious(ProducerEpoch producer) {
        return isLive() && state.hasPrevious() && state.getPrevious().equals(producer);
    }

    // As in Kafka, the request for the present epoch may be repeated between its transactions.
    private boolean isEarlier(ProducerEpoch producer) {
        ProducerEpoch next = producer.toBuilder().setEpoch(producer.getEpoch() + 1).build();
        return isLive()
                && !isOngoing(state)
                && state.hasEarlier()
                && state.getEarlier().equals(producer)
                && state.getProducer().equals(next);
    }

    private ProducerEpoch newProducer() {
        return ProducerEpoch.newBuilder().setId(producerIds.getAsLong()).build();
    }

    // The present producer may learn the new epoch: it is Kafka's `lastProducerEpoch`.
    private TransactionState.Builder bumpEpoch() {
        return fenceEpoch().setPrevious(state.getProducer());
    }

    // The new epoch is a successor's, so each request of the present producer is rejected.
    private TransactionState.Builder fenceEpoch() {
        ProducerEpoch old = state.getProducer();
        ProducerEpoch next =
                old.getEpoch() >= LAST_EPOCH
                        ? newProducer()
                        : old.toBuilder().setEpoch(old.getEpoch() + 1).build();
        return state.toBuilder().setProducer(next).clearPrevious();
    }

    private static TransactionState forcedAbort(TransactionState.Builder next) {
        return next.setPhase(Phase.PHASE_PREPARE_ABORT).setIsForced(true).build();
    }

    /// Aborts the transaction `number` if it is undecided, after its timeout or for an operator.
    TransactionState abort(long number) {
        return isOngoing(state) && state.getNumber() == number ? forcedAbort(bumpEpoch()) : state;
    }

    /// The same state at another `time`: ages count only up to the time that is reached for sure.
    Transaction at(Instant time) {
        return new Transaction(state, time.toEpochMilli(), logEpoch, producerIds);
    }

    /// How much longer the ongoing transaction may stay undecided.
    Duration timeLeft() {
        long timeout = isLive() ? state.getTimeoutMillis() : 0;
        return Duration.ofMillis(Math.clamp(state.getBeganMillis() + timeout - millis, 0, timeout));
    }

    /// Deletes the id if it has been idle for a week.
    public TransactionState expire(AgeClock clock) {
        return deletedAfter(clock.limit(EXPIRY, millis).toMillis());
    }

    /// Deletes the id to make room, unless its producer may still need it.
    ///
    /// After a failure, Flink's sink commits the transactions of its last checkpoint again, and
    /// cannot start if their ids are unknown. It has to be back within their timeout in any case,
    /// because one that it had not committed would be aborted.
    TransactionState evict() {
        long recovery =
                state.getPhase() == Phase.PHASE_COMPLETE_COMMIT ? state.getTimeoutMillis() : 0;
        return deletedAfter(Math.max(LEAST_IDLE.toMillis(), recovery));
    }

    private TransactionState deletedAfter(long idleMillis) {
        return !isOngoing(state) && !isPrepared(state) && millis - state.getMillis() >= idleMillis
                ? TransactionState.newBuilder().setId(state.getId()).build()
                : state;
    }

    /// Lets `producer` write to `partitions`, which are names by ids.
    public TransactionState join(
            ProducerEpoch producer, Map<Long, String> partitions, AddMode mode) {
        return ongoing(producer, mode, has(partitions)).putAllPartitions(partitions).build();
    }

    /// Whether `producer` may write to `partitions` already, so that [#join] has nothing to do.
    boolean hasJoined(ProducerEpoch producer, Map<Long, String> partitions) {
        return isOwner(producer) && isOngoing(state) && has(partitions);
    }

    private boolean has(Map<Long, String> partitions) {
        return state.getPartitionsMap().keySet().containsAll(partitions.keySet());
    }

    /// Adds a group, and the offsets that the transaction commits for it.
    public TransactionState commitOffsets(ProducerEpoch producer, Group offsets, AddMode mode) {
        TransactionState.Builder next =
                ongoing(producer, mode, state.containsOffsets(offsets.getName()));
        Group before = next.getOffsetsOrDefault(offsets.getName(), offsets);
        return next.putOffsets(offsets.getName(), before.toBuilder().mergeFrom(offsets).build())
                .build();
    }

    /// The ongoing transaction without the offsets that the change `deletion` deletes from their
    /// group. The group stays added.
    TransactionState withoutOffsets(Group deletion) {
        Group pending = state.getOffsetsMap().get(deletion.getName());
        if (pending == null || !isOngoing(state)) {
            return state;
        }
        Group.Builder left = pending.toBuilder();
        if (deletion.getIsDeleted()) {
            left.clearCommits();
        }
        deletion.getForgottenList().forEach(left::removeCommits);
        return state.toBuilder().putOffsets(deletion.getName(), left.build()).build();
    }

    private TransactionState.Builder ongoing(
            ProducerEpoch producer, AddMode mode, boolean wasAdded) {
        requireOwner(producer);
        if (mode == AddMode.VERIFY_ONLY && !(isOngoing(state) && wasAdded)) {
            throw invalid("the producer has not added this partition or group to a transaction");
        }
        requireComplete();
        if (isOngoing(state)) {
            return state.toBuilder();
        }
        TransactionState.Builder next = begun(state.toBuilder()).clearPrevious();
        return state.hasPrevious() ? next.setEarlier(state.getPrevious()) : next;
    }

    private TransactionState.Builder begun(TransactionState.Builder next) {
        return next.setPhase(Phase.PHASE_ONGOING)
                .setNumber(state.getNumber() + 1)
                .setWriter(state.getProducer())
                .setBeganMillis(millis)
                .clearIsForced();
    }

    /// `EndTxn`. A retry changes nothing, and succeeds as soon as the outcome is decided.
    public TransactionState end(ProducerEpoch producer, Result result, Version version) {
        boolean supportsEpochBump = version == Version.TV_2;
        Phase decision =
                result == Result.COMMIT ? Phase.PHASE_PREPARE_COMMIT : Phase.PHASE_PREPARE_ABORT;
        if (isPrevious(producer)) {
            // A producer that is told of an invalid state gives up, while a fenced one starts over.
            if (state.getPhase() == Phase.PHASE_EMPTY
                    || (state.getPhase() == Phase.PHASE_COMPLETE_ABORT && result == Result.COMMIT)
                    || (state.getIsForced() && (result == Result.COMMIT || !supportsEpochBump))) {
                throw fenced();
            }
            return retried(decision);
        }
        requireOwner(producer);
        return switch (state.getPhase()) {
            case PHASE_ONGOING ->
                    (supportsEpochBump ? bumpEpoch() : state.toBuilder())
                            .setPhase(decision)
                            .build();
            case PHASE_PREPARE_COMMIT, PHASE_PREPARE_ABORT -> {
                if (supportsEpochBump) {
                    throw concurrent();
                }
                yield retried(decision);
            }
            case PHASE_EMPTY,
                    PHASE_COMPLETE_COMMIT,
                    PHASE_COMPLETE_ABORT,
                    PHASE_UNSPECIFIED,
                    UNRECOGNIZED ->
                    supportsEpochBump ? endWithoutTransaction(decision) : retried(decision);
        };
    }

    private TransactionState endWithoutTransaction(Phase decision) {
        if (decision == Phase.PHASE_PREPARE_COMMIT) {
            throw invalid("the producer has no transaction to commit");
        }
        // The producer's first batch may be on its way. The new epoch fences that batch.
        return begun(bumpEpoch()).setPhase(Phase.PHASE_COMPLETE_ABORT).build();
    }

    private TransactionState retried(Phase decision) {
        Phase decided =
                switch (state.getPhase()) {
                    case PHASE_COMPLETE_COMMIT -> Phase.PHASE_PREPARE_COMMIT;
                    case PHASE_COMPLETE_ABORT -> Phase.PHASE_PREPARE_ABORT;
                    case Phase other -> other;
                };
        if (decided != decision) {
            throw invalid("the producer's last transaction has another outcome, or there is none");
        }
        return state;
    }

    /// What a partition must do with the transaction that `open` has begun there. An earlier
    /// transaction is complete, so it is open only after a restore or a recovery.
    Marker resolve(Marker open) {
        boolean isLatest =
                state.getNumber() == open.getNumber()
                        && state.getWriter().equals(open.getProducer());
        return isLatest
                ? marker(state)
                : open.toBuilder().setKind(Marker.Kind.KIND_ABORT).setMillis(millis).build();
    }

    private boolean isOwner(ProducerEpoch producer) {
        return isLive() && producer.equals(state.getProducer());
    }

    private void requireOwner(ProducerEpoch producer) {
        boolean isKnown = producer.getId() == state.getProducer().getId() || isPrevious(producer);
        if (state.getPhase() == DEAD || (isLive() && !isKnown)) {
            throw RejectionReason.INVALID_PRODUCER_ID_MAPPING.exception(
                    "the transactional id has expired, or has another producer id: create a new"
                            + " producer");
        }
        if (!isOwner(producer)) {
            throw fenced();
        }
    }

    private void requireComplete() {
        if (isPrepared(state)) {
            throw concurrent();
        }
    }

    private static RejectedException concurrent() {
        return RejectionReason.CONCURRENT_TRANSACTIONS.exception(
                "a partition has not ended the last transaction yet; retry");
    }

    private static RejectedException fenced() {
        return RejectionReason.PRODUCER_FENCED.exception(
                "the transactional id has a later producer, or the transaction has outlasted"
                        + " transaction.timeout.ms");
    }

    private static RejectedException invalid(String reason) {
        return RejectionReason.INVALID_TXN_STATE.exception(reason);
    }
}
