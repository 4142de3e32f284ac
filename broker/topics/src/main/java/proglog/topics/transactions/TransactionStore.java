package proglog.topics.transactions;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import proglog.CorruptLogException;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;
import proglog.topics.v1.Group;
import proglog.topics.v1.TransactionState;
import proglog.topics.v1.TransactionState.Phase;

/// All transactional ids, as far as this replica of `kafka:groups` has applied their changes.
/// Thread-safe; only one thread applies.
public final class TransactionStore {

    private static final int BYTES_OF_AN_ID = 256; // its entry, and the headers of its objects

    private final Consumer<Group> groups;
    private final Map<String, TransactionState> all = new ConcurrentHashMap<>();
    private final Map<String, TransactionState> unfinished = new ConcurrentHashMap<>();
    private final Map<String, Long> beganNanos = new ConcurrentHashMap<>(); // of ongoing ones
    private final Holdings finishedHoldings = new Holdings();
    private final Holdings unfinishedHoldings = new Holdings();
    private volatile EvictedIds evicted = EvictedIds.NONE; // written by the thread that applies

    /// @param groups applies the offsets of a committed transaction to their group
    public TransactionStore(Consumer<Group> groups) {
        this.groups = groups;
    }

    /// The state of `id`, which has no phase if the id is unknown.
    TransactionState find(String id) {
        TransactionState found = all.get(id);
        return found != null ? found : TransactionState.newBuilder().setId(id).build();
    }

    public Collection<TransactionState> all() {
        return Collections.unmodifiableCollection(all.values());
    }

    /// The ids whose transaction is ongoing or prepared.
    public Collection<TransactionState> unfinished() {
        return Collections.unmodifiableCollection(unfinished.values());
    }

    /// The `System.nanoTime` at which this replica learned of the ongoing transaction of `id`; the
    /// present one if there is no such transaction.
    long beganNanos(String id) {
        return beganNanos.getOrDefault(id, System.nanoTime());
    }

    /// About how much memory the [#unfinished] ids take.
    public Holdings unfinishedHoldings() {
        return unfinishedHoldings;
    }

    /// The same for all other ids.
    public Holdings finishedHoldings() {
        return finishedHoldings;
    }

    EvictedIds evicted() {
        return evicted;
    }

    // The offsets move first: a reader that finds none pending then finds them in the group.
    public void apply(ByteBuffer command) {
        TransactionState next = decode(command);
        TransactionState before =
                next.getId().equals(EvictedIds.ID) ? evicted.state() : find(next.getId());
        if (next.getRevision() != before.getRevision() + 1) {
            return;
        }
        if (next.getPhase() == Phase.PHASE_PREPARE_COMMIT) {
            next.getOffsetsMap().values().stream()
                    .filter(group -> group.getCommitsCount() > 0)
                    .forEach(groups);
        }
        put(next);
    }

    private static TransactionState decode(ByteBuffer command) {
        try {
            return TransactionState.parseFrom(command);
        } catch (InvalidProtocolBufferException malformed) {
            throw new CorruptLogException(
                    "a change of a transactional id cannot be read", malformed);
        }
    }

    private void put(TransactionState next) {
        if (next.getId().equals(EvictedIds.ID)) {
            evicted = next.getPhase() == Transaction.DEAD ? EvictedIds.NONE : new EvictedIds(next);
            return;
        }
        count(find(next.getId()), -1);
        count(next, 1);
        if (!Transaction.isOngoing(next)) {
            beganNanos.remove(next.getId());
        } else {
            beganNanos.putIfAbsent(next.getId(), System.nanoTime());
        }
        all.compute(next.getId(), (_, _) -> next.getPhase() == Transaction.DEAD ? null : next);
        unfinished.compute(next.getId(), (_, _) -> isUnfinished(next) ? next : null);
    }

    private static boolean isUnfinished(TransactionState state) {
        return Transaction.isOngoing(state) || Transaction.isPrepared(state);
    }

    private void count(TransactionState state, int sign) {
        (isUnfinished(state) ? unfinishedHoldings : finishedHoldings)
                .add(holder(state), sign * bytes(state));
    }

    static Holder holder(TransactionState state) {
        return Holder.of(state.getPrincipal(), state.getId());
    }

    /// About how much memory the id with `state` takes.
    static long bytes(TransactionState state) {
        return state.getPhase() == Transaction.DEAD
                ? 0
                : BYTES_OF_AN_ID + 3L * state.getSerializedSize();
    }

    public byte[] snapshot() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (TransactionState state : all.values()) {
            state.writeDelimitedTo(out);
        }
        if (!evicted.equals(EvictedIds.NONE)) {
            evicted.state().writeDelimitedTo(out);
        }
        return out.toByteArray();
    }

    public void restore(byte[] snapshot) throws IOException {
        all.clear();
        unfinished.clear();
        beganNanos.clear();
        finishedHoldings.clear();
        unfinishedHoldings.clear();
        evicted = EvictedIds.NONE;
        for (InputStream in = new ByteArrayInputStream(snapshot); in.available() > 0; ) {
            put(TransactionState.parseDelimitedFrom(in));
        }
    }
}
