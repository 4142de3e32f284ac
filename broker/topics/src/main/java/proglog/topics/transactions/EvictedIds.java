package proglog.topics.transactions;

import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import proglog.consensus.Share;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.RejectionReason;
import proglog.topics.v1.ProducerEpoch;
import proglog.topics.v1.TransactionState;
import proglog.topics.v1.TransactionState.Phase;

/// Remembers which transactional ids may have been evicted, so that no eviction undoes a fencing.
/// Immutable.
///
/// A producer whose id is unknown asks for a new epoch, and Kafka grants that: it deletes an id
/// only after a week. An evicted id may have had a successor a minute ago. So for that week, only a
/// new producer gets such an id. The [AgeClock] measures that week.
///
/// To take no memory for each id, this keeps the time of the last eviction for each of 1,024 sets
/// of [families][Share#family]. It is stored like an id, under a name that no client can use, so
/// that nodes of earlier versions keep it too.
public record EvictedIds(TransactionState state) {

    /// The name under which this is stored.
    static final String ID = "";

    static final EvictedIds NONE = new EvictedIds(TransactionState.getDefaultInstance());

    private static final int SETS = 1024;

    private static int set(String id) {
        return Math.floorMod(Share.family(id).hashCode(), SETS);
    }

    /// The next state, which must be stored before `ids` are evicted at `millis`.
    TransactionState with(Collection<String> ids, long millis) {
        TransactionState.Builder next =
                state.toBuilder()
                        .setRevision(state.getRevision() + 1)
                        .setMillis(millis)
                        // An earlier version neither evicts such an id, nor lets a producer use it.
                        .setPhase(Phase.PHASE_COMPLETE_COMMIT)
                        .setTimeoutMillis(Math.toIntExact(Transaction.EXPIRY.toMillis()))
                        .setLogEpoch(-1);
        ids.forEach(id -> next.putEvictedMillis(set(id), millis));
        return next.build();
    }

    /// [Transaction#init] for a producer of `principal`, unless an eviction may hide its successor.
    public TransactionState init(
            Transaction id,
            String principal,
            int timeoutMillis,
            Optional<ProducerEpoch> present,
            AgeClock clock,
            Instant reached) {
        if (present.isPresent() && id.state().getPhase() == Transaction.DEAD) {
            requireNotAmong(id.state().getId(), reached.toEpochMilli(), clock);
        }
        return id.init(timeoutMillis, present).toBuilder().setPrincipal(principal).build();
    }

    private void requireNotAmong(String id, long millis, AgeClock clock) {
        long kept = clock.limit(Transaction.EXPIRY, millis).toMillis();
        if (state.containsEvictedMillis(set(id))
                && millis - state.getEvictedMillisOrThrow(set(id)) < kept) {
            throw RejectionReason.PRODUCER_FENCED.exception(
                    "the transactional id may have been evicted, and may have had a later producer:"
                            + " create a new producer");
        }
    }
}
