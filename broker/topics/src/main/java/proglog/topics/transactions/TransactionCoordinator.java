package proglog.topics.transactions;

import com.google.common.util.concurrent.Striped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Bytes;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.background.BackgroundThread;
import proglog.consensus.Consensus;
import proglog.consensus.Leadership;
import proglog.grpc.RejectedException;
import proglog.storage.ExpiryClock;
import proglog.text.VisibleText;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.catalogue.RejectionReason;
import proglog.topics.transactions.Transaction.AddMode;
import proglog.topics.v1.Group;
import proglog.topics.v1.JoinRequest;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;
import proglog.topics.v1.TransactionState;

/// Applies the rules of [Transaction] on the leader of `kafka:groups`. Thread-safe; one thread
/// calls [#tick].
///
/// A change reads the applied state, computes the next one, and replicates that as a
/// compare-and-set. So the coordinator has nothing to load in a new term, and a proposal with an
/// unknown outcome cannot overwrite a later one. The lock of the id is held meanwhile, so that the
/// state after the commit tells whether the change has won. Neither Raft's thread nor a delivery
/// takes that lock. It is taken before the lock of the group coordinator.
///
/// A deposed leader may have a stale state. A request that would change nothing, or is rejected,
/// therefore waits for a barrier and is judged again.
public final class TransactionCoordinator {

    private static final Logger logger = LoggerFactory.getLogger(TransactionCoordinator.class);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration COMPLETION = Duration.ofSeconds(2); // then the client retries
    private static final Duration SWEEP = Duration.ofMinutes(1);
    private static final Duration EVICTION = Duration.ofSeconds(1);
    private static final int LOCKS = 4096;
    private static final String SWEEPING = ""; // is no transactional id

    private final Host host;
    private final TransactionStore store;
    private final Deliveries deliveries;
    private final TransactionRoom room;
    private final Striped<Lock> locks = Striped.lazyWeakLock(LOCKS);
    private final Set<String> busy = ConcurrentHashMap.newKeySet(); // ids that a tick has taken up
    private Map<Marker, Deadline> timeouts = Map.of(); // by tick
    private Deadline sweep = Deadline.after(SWEEP); // by tick
    private Deadline eviction = Deadline.after(Duration.ZERO); // by tick

    /// What the coordinator needs from its replica and its node.
    ///
    /// @param raft rejects proposals on a full disk
    /// @param engine the same group, without that check
    /// @param maxBytes see [TransactionRoom#MAX_BYTES]
    public record Host(
            Consensus<?> raft,
            Consensus<?> engine,
            int logEpoch,
            LongSupplier producerIds,
            ExpiryClock clock,
            Supplier<AgeClock> ageClock,
            long maxBytes) {}

    /// Runs a proposal, or rejects it. It must not wait for the result.
    public interface Guard extends Function<Supplier<CompletableFuture<?>>, CompletableFuture<?>> {}

    public TransactionCoordinator(Host host, TransactionStore store, Deliveries deliveries) {
        this.host = host;
        this.store = store;
        this.deliveries = deliveries;
        this.room = new TransactionRoom(store, host.maxBytes());
    }

    private Transaction rules(TransactionState state) {
        TransactionState settled = deliveries.settled(state);
        return new Transaction(settled, host.clock().millis(), host.logEpoch(), host.producerIds());
    }

    /// Applies `rule` to `id`, and returns the state once a majority has it. An
    /// [OutcomeUnknownException] means that the change may still take effect.
    public TransactionState change(
            String id, Function<Transaction, TransactionState> rule, Deadline deadline) {
        return change(id, rule, Supplier::get, deadline);
    }

    public TransactionState change(
            String id,
            Function<Transaction, TransactionState> rule,
            Guard guard,
            Deadline ofCaller) {
        Deadline deadline = ofCaller.atMost(PATIENCE);
        Lock lock = acquire(locks.get(id), deadline);
        try {
            return changeLocked(id, rule, guard, deadline);
        } finally {
            lock.unlock();
        }
    }

    private static Lock acquire(Lock lock, Deadline deadline) {
        try {
            if (!lock.tryLock(deadline.remainingNanos(), TimeUnit.NANOSECONDS)) {
                throw new LogUnavailableException(
                        "an earlier request of the producer has not ended");
            }
            return lock;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted while waiting for a transactional id");
        }
    }

    /// See `Transactions.deleteOffsets`.
    public void deleteOffsets(Group deletion, Consumer<Runnable> deleter, Deadline deadline) {
        List<String> ids =
                store.unfinished().stream()
                        .filter(state -> state.containsOffsets(deletion.getName()))
                        .map(TransactionState::getId)
                        .toList();
        List<Lock> held = new ArrayList<>();
        List<CompletableFuture<?>> proposed = new ArrayList<>();
        try {
            locks.bulkGet(ids).forEach(lock -> held.add(acquire(lock, deadline)));
            deleter.accept(() -> ids.forEach(id -> proposed.add(proposeWithout(deletion, id))));
            proposed.forEach(deadline::await);
        } finally {
            held.forEach(Lock::unlock);
        }
    }

    private CompletableFuture<?> proposeWithout(Group deletion, String id) {
        Transaction before = rules(store.find(id));
        TransactionState after = before.withoutOffsets(deletion);
        return after.equals(before.state())
                ? CompletableFuture.completedFuture(null)
                : host.engine().propose(ledTerm(), command(successor(before.state(), after)));
    }

    private TransactionState changeLocked(
            String id,
            Function<Transaction, TransactionState> rule,
            Guard guard,
            Deadline deadline) {
        for (boolean isConfirmed = false; !deadline.hasPassed(); ) {
            long term = ledTerm();
            Transaction before = rules(store.find(id));
            try {
                TransactionState after = rule.apply(before);
                if (!after.equals(before.state())) {
                    Optional<TransactionState> stored =
                            store(term, before.state(), after, guard, deadline);
                    if (stored.isPresent()) {
                        return stored.get();
                    }
                    continue;
                } else if (isConfirmed) {
                    return after;
                }
            } catch (RejectedException rejection) {
                if (RejectionReason.CONCURRENT_TRANSACTIONS.caused(rejection)) {
                    awaitCompletion(before.state(), rejection, deadline);
                    continue;
                } else if (isConfirmed) {
                    throw rejection;
                }
            }
            deadline.await(host.raft().barrier());
            isConfirmed = true;
        }
        throw new OutcomeUnknownException("the change of a transactional id was not confirmed");
    }

    private long ledTerm() {
        Leadership now = host.raft().leadership();
        if (!now.isSelf()) {
            throw new LogUnavailableException("this node is not the transaction coordinator");
        }
        return now.term();
    }

    // Waiting here is quicker than the client's back-off.
    private void awaitCompletion(
            TransactionState prepared, RejectedException otherwise, Deadline deadline) {
        try {
            deadline.atMost(COMPLETION).await(deliveries.of(prepared));
        } catch (CommitLogException _) {
            throw otherwise;
        }
    }

    // Empty if an earlier proposal, whose outcome was unknown, has come between.
    private Optional<TransactionState> store(
            long term,
            TransactionState before,
            TransactionState after,
            Guard guard,
            Deadline deadline) {
        TransactionState next = successor(before, after);
        boolean isNew = before.getPhase() == Transaction.DEAD;
        boolean grows = isNew || Transaction.isOngoing(next);
        if (isNew) {
            room.requireForId(next);
        } else if (grows) {
            room.requireFor(before, next);
        }
        Bytes command = command(next);
        var _ =
                deadline.await(
                        guard.apply(() ->
                                (grows ? host.raft() : host.engine()).propose(term, command)));
        TransactionState now = store.find(next.getId());
        if (Transaction.isPrepared(now)) {
            var _ = deliveries.of(now);
        }
        boolean isDeleted = next.getPhase() == Transaction.DEAD && now.getRevision() == 0;
        return now.equals(next) || isDeleted ? Optional.of(now) : Optional.empty();
    }

    private TransactionState successor(TransactionState before, TransactionState after) {
        return after.toBuilder()
                .setRevision(before.getRevision() + 1)
                .setMillis(host.clock().millis())
                .build();
    }

    private static Bytes command(TransactionState next) {
        return CommandKind.command(CommandKind.TRANSACTIONS, next.toByteArray());
    }

    /// The marker that begins the producer's transaction in the partitions of `request`.
    public Marker join(JoinRequest request, Deadline deadline) {
        ProducerEpoch producer = request.getProducer();
        Map<Long, String> partitions = request.getPartitionsMap();
        AddMode mode = request.getAdds() ? AddMode.ADD : AddMode.VERIFY_ONLY;
        // This needs no barrier: if the transaction has ended, the partitions get its marker.
        TransactionState known = store.find(request.getId());
        return Transaction.marker(
                host.raft().leadership().isSelf() && rules(known).hasJoined(producer, partitions)
                        ? known
                        : change(
                                request.getId(),
                                one -> one.join(producer, partitions, mode),
                                deadline));
    }

    /// What a partition must do with the transaction of `open`. An abort asks for that outcome.
    public Marker resolve(Marker open, Deadline deadline) {
        TransactionState known = store.find(open.getId());
        if (Transaction.isOngoing(known) && open.equals(Transaction.marker(known))) {
            return open; // without a barrier: if this is stale, the partition asks again
        }
        TransactionState state =
                change(
                        open.getId(),
                        one ->
                                open.getKind() == Marker.Kind.KIND_ABORT
                                                && one.state()
                                                        .getWriter()
                                                        .equals(open.getProducer())
                                        ? one.abort(open.getNumber())
                                        : one.state(),
                        deadline);
        return rules(state).resolve(open);
    }

    /// See [TransactionStore#beganNanos].
    public long beganNanos(String id) {
        return store.beganNanos(id);
    }

    /// The states of all ids, with every change before this call.
    public List<TransactionState> all(Deadline deadline) {
        deadline.atMost(PATIENCE).await(host.raft().barrier());
        return store.all().stream().map(deliveries::settled).toList();
    }

    /// Begins what is due: deliveries, aborts after a timeout, and the deletion of idle ids.
    public void tick() {
        Map<Marker, Deadline> running = new HashMap<>();
        for (TransactionState state : store.unfinished()) {
            if (Transaction.isOngoing(state)) {
                // From here on the clock is monotonic, so setting it back delays no abort.
                Marker begin = Transaction.marker(state);
                Deadline timeout =
                        timeouts.containsKey(begin)
                                ? timeouts.get(begin)
                                : Deadline.after(
                                        rules(state).at(host.clock().reached()).timeLeft());
                running.put(begin, timeout);
                if (timeout.hasPassed()) {
                    inBackground(state.getId(), () -> timeOut(state));
                }
            } else if (deliveries.of(state).state() == CompletableFuture.State.SUCCESS) {
                inBackground(state.getId(), () -> complete(state));
            }
        }
        timeouts = running;
        deliveries.retain(store.unfinished());
        if (sweep.hasPassed()) {
            sweep = Deadline.after(SWEEP);
            inBackground(SWEEPING, this::sweep);
        } else if (eviction.hasPassed() && room.isCrowded()) {
            eviction = Deadline.after(EVICTION);
            inBackground(SWEEPING, this::sweep);
        }
    }

    private void inBackground(String id, Runnable work) {
        if (busy.add(id)) {
            BackgroundThread.once(
                    "log-transaction",
                    () -> {
                        try {
                            work.run();
                        } finally { // after a failure, a later tick retries
                            busy.remove(id);
                        }
                    });
        }
    }

    private void timeOut(TransactionState overdue) {
        TransactionState after =
                change(overdue.getId(), one -> one.abort(overdue.getNumber()), Deadline.never());
        if (after.getNumber() == overdue.getNumber() && after.getIsForced()) {
            logger.info(
                    "a transaction of '{}' is aborted after its timeout of {} ms",
                    VisibleText.brief(overdue.getId()),
                    overdue.getTimeoutMillis());
        }
    }

    // A busy producer's next transaction has replaced the state by now, which saves this commit.
    private void complete(TransactionState delivered) {
        Lock lock = locks.get(delivered.getId());
        if (lock.tryLock()) {
            try {
                if (store.find(delivered.getId()).equals(delivered)) {
                    var _ =
                            store(
                                    ledTerm(),
                                    delivered,
                                    Transaction.completed(delivered),
                                    Supplier::get,
                                    Deadline.after(PATIENCE));
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /// Deletes the ids that have expired, and evicts others if room is short.
    void sweep() {
        new IdleIds(
                        store,
                        room,
                        this::rules,
                        (id, rule) -> change(id, rule, Deadline.never()),
                        this::rememberEviction)
                .sweep(host.ageClock().get(), host.clock().reached());
    }

    private void rememberEviction(List<String> ids) {
        TransactionState next = store.evicted().with(ids, host.clock().millis());
        var _ = Deadline.after(PATIENCE).await(host.engine().propose(ledTerm(), command(next)));
        if (!store.evicted().state().equals(next)) {
            throw new LogUnavailableException("an earlier eviction has come between");
        }
    }

    public EvictedIds evicted() {
        return store.evicted();
    }
}
