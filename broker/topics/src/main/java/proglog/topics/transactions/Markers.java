package proglog.topics.transactions;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.consensus.Consensus;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;

/// Proposes the markers of one partition on its leader. Thread-safe.
///
/// A batch is proposed directly behind the marker that begins its transaction, so both share a
/// round of Raft. Markers bypass the check of the disk: a full disk must not keep a transaction
/// open.
public final class Markers {

    private final Supplier<Consensus<?>> engine;
    private final PartitionTransactions applied;
    private final Map<ProducerEpoch, Marker> beginning = new ConcurrentHashMap<>(); // until applied
    private final Map<Marker, CompletableFuture<OffsetRange>> ending = new ConcurrentHashMap<>();

    public Markers(Supplier<Consensus<?>> engine, PartitionTransactions applied) {
        this.engine = engine;
        this.applied = applied;
    }

    /// Whether a batch of `producer` that is proposed now will probably find its transaction open.
    public boolean admit(ProducerEpoch producer) {
        return beginning.containsKey(producer) || applied.isOpen(producer);
    }

    /// Proposes `marker`, and does not wait.
    public void begin(Marker marker) {
        if (applied.hasEnded(marker)) {
            throw new LogUnavailableException("the transaction has ended meanwhile");
        }
        beginning.put(marker.getProducer(), marker);
        var _ =
                propose(marker)
                        .whenComplete((_, _) -> beginning.remove(marker.getProducer(), marker));
    }

    /// Runs the `proposal` of the record with `marker`, unless the transaction has its marker, or
    /// one is in flight. The calls come one at a time.
    public CompletableFuture<OffsetRange> admitEnd(
            Marker marker, Supplier<CompletableFuture<OffsetRange>> proposal) {
        Marker transaction = marker.toBuilder().clearKind().clearMillis().build();
        CompletableFuture<OffsetRange> inFlight = ending.get(transaction);
        if (inFlight != null) {
            return inFlight.copy();
        }
        if (applied.hasEnded(marker)) {
            return CompletableFuture.completedFuture(new OffsetRange(0, 0));
        }
        CompletableFuture<OffsetRange> result = proposal.get();
        ending.put(transaction, result);
        return result.whenComplete((_, _) -> ending.remove(transaction, result));
    }

    /// Ends a transaction as the formats before 9 do, and returns when a majority has `marker`.
    public void endWithoutOffset(Marker marker, Deadline deadline) {
        if (!applied.hasEnded(marker)) {
            var _ = deadline.await(propose(marker));
        }
    }

    private CompletableFuture<?> propose(Marker marker) {
        Consensus<?> raft = engine.get();
        return raft.propose(
                raft.leadership().term(),
                CommandKind.command(CommandKind.MARKER, marker.toByteArray()));
    }
}
