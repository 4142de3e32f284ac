package proglog.kafka.transactions;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.RemovalNotification;
import com.google.common.util.concurrent.Striped;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import proglog.OutcomeUnknownException;
import proglog.kafka.produce.Presence;
import proglog.kafka.protocol.Limits;
import proglog.topics.GroupsPartition;
import proglog.topics.Transactions;
import proglog.topics.v1.ProducerEpoch;

/// Keeps a late request to the coordinator from changing what its producer has done since.
/// Thread-safe.
///
/// A producer sends the requests of one [Kind] one after the other. So a request may be late only
/// if another connection has carried a later one, and then its own connection must show [Presence].
/// A producer that keeps its connections is asked for that only after an abort.
///
/// The coordinator keeps the times in memory. For an id without them, it doubts once each
/// connection that was open when it last forgot any times, or last ceased to coordinate. A client
/// sends a request only to the node that it takes for the coordinator.
public final class LateRequests {

    private static final long MAX_IDS = Runtime.getRuntime().maxMemory() >> 15; // 1 % of the heap
    private static final int LOCKS = 4096;

    private final GroupsPartition groups;
    private final Transactions transactions;
    private final Supplier<OptionalLong> resignedNanos;
    private volatile OptionalLong evictedNanos = OptionalLong.empty();
    private final Striped<Lock> locks = Striped.lazyWeakLock(LOCKS); // of a check and its change
    private final Cache<Long, Latest> latest =
            CacheBuilder.newBuilder()
                    .maximumSize(MAX_IDS)
                    .<Long, Latest>removalListener(this::removed)
                    .build();

    /// Some clients have a connection for each kind.
    private enum Kind {
        INIT,
        CONTROL,
        OFFSETS
    }

    /// What a request does to the requests that may still be on their way.
    enum Step {
        /// `InitProducerId` of a new producer, whose epoch no earlier request has.
        START(Kind.INIT),
        /// `InitProducerId` of a producer that asks for a new epoch.
        BUMP(Kind.INIT),
        /// `AddPartitionsToTxn` and `AddOffsetsToTxn`.
        ADD(Kind.CONTROL),
        /// `TxnOffsetCommit`.
        OFFSETS(Kind.OFFSETS),
        /// `EndTxn` of a producer that has a response to each of its requests.
        COMMIT(Kind.CONTROL),
        /// `EndTxn` of a producer that may have given up on its offsets, without a retry.
        ABORT(Kind.CONTROL);

        private final Kind kind;

        Step(Kind kind) {
            this.kind = kind;
        }
    }

    /// A `request` of `producer` for the transactional `id`.
    record Sent(String id, ProducerEpoch producer, ApiMessage request, Presence presence) {}

    /// @param nanos the time before which a connection may have been abandoned
    private record Latest(long term, Map<Kind, Long> nanos) {}

    /// @param resignedNanos see `Coordinator.resignedNanos`
    public LateRequests(
            GroupsPartition groups,
            Transactions transactions,
            Supplier<OptionalLong> resignedNanos) {
        this.groups = groups;
        this.transactions = transactions;
        this.resignedNanos = resignedNanos;
    }

    private void removed(RemovalNotification<Long, Latest> removal) {
        if (removal.wasEvicted()) {
            evictedNanos = OptionalLong.of(System.nanoTime());
        }
    }

    /// Runs `change`, unless `sent` may be late.
    void ifTimely(Step step, Sent sent, Runnable change) {
        Lock lock = acquire(locks.get(sent.id()));
        try {
            Map<Kind, Long> times = timesOf(sent.id());
            Optional.ofNullable(times.get(step.kind))
                    .ifPresent(nanos -> requireTimely(step, sent, nanos, times));
            try {
                change.run();
            } catch (OutcomeUnknownException doubt) {
                note(step, sent, times);
                throw doubt;
            }
            note(step, sent, times);
            if (step == Step.START) {
                times.keySet().removeIf(kind -> kind != Kind.INIT);
            }
        } finally {
            lock.unlock();
        }
    }

    private static Lock acquire(Lock lock) {
        try {
            if (lock.tryLock(Limits.PATIENCE.toNanos(), TimeUnit.NANOSECONDS)) {
                return lock;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw Errors.COORDINATOR_NOT_AVAILABLE.exception(
                "an earlier request of the producer has not ended");
    }

    private Map<Kind, Long> timesOf(String id) {
        long term =
                groups.led()
                        .orElseThrow(Errors.NOT_COORDINATOR::exception)
                        .consensus()
                        .leadership()
                        .term();
        long key = Presence.fingerprint(id);
        Latest known = latest.getIfPresent(key);
        if (known == null || known.term() != term) {
            known = new Latest(term, new EnumMap<>(Kind.class));
            OptionalLong doubt =
                    LongStream.concat(resignedNanos.get().stream(), evictedNanos.stream())
                            .reduce((one, other) -> one - other > 0 ? one : other);
            for (Kind kind : doubt.isPresent() ? List.of(Kind.values()) : List.<Kind>of()) {
                known.nanos().put(kind, doubt.getAsLong());
            }
            latest.put(key, known);
        }
        return known.nanos();
    }

    private void requireTimely(Step step, Sent sent, long nanos, Map<Kind, Long> times) {
        // Any later request casts doubt on an InitProducerId. But only another InitProducerId voids
        // its retry, or a busy producer would keep its successor out.
        Collection<Long> doubts = step.kind == Kind.INIT ? times.values() : List.of(nanos);
        if (!doubts.stream().allMatch(one -> sent.presence().isShownSince(sent.id(), one))
                && couldHarm(step, sent)
                && !sent.presence().isRetrySince(sent.id(), nanos, sent.request())) {
            throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception(
                    "the request may be late, so the producer must retry it");
        }
    }

    // A fenced producer learns that at once, and the first producer of an id fences nobody.
    private boolean couldHarm(Step step, Sent sent) {
        return transactions
                .describe(sent.id(), TransactionsApi.deadline())
                .filter(state ->
                        step.kind == Kind.INIT || state.getProducer().equals(sent.producer()))
                .isPresent();
    }

    private static void note(Step step, Sent sent, Map<Kind, Long> times) {
        long now = System.nanoTime();
        times.put(step.kind, now);
        if (step == Step.ABORT) {
            times.put(Kind.OFFSETS, now);
        }
        sent.presence().show(sent.id(), now);
    }
}
