package proglog.topics.partition;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.consensus.CommandLog;
import proglog.topics.catalogue.Rejection;

/// Tells a leader whether its log ends where a conditional batch expects it. Thread-safe.
///
/// Every command in Raft's log counts, so the leader must decide before it proposes. It knows where
/// its log ends when all records that it has proposed are applied and on its disk. Otherwise it
/// rejects the batch, and `ReplicaService` finds out why. If a later leader has another log, Raft
/// drops the entry.
final class ProposedEnd {

    private long term; // of the last proposal; guarded by this, as those below
    private long unapplied; // records that were proposed in that term
    private long appliedIndex;

    /// Fails unless the next batch of the term `in` gets `offset` in `log`.
    synchronized void require(long in, long offset, CommandLog log) {
        if ((in == term && unapplied != 0)
                || log.nextIndex() <= appliedIndex
                || log.nextOffset() != offset) {
            throw Rejection.UNEXPECTED_END.exception();
        }
    }

    /// Runs the `proposal` of so many `records`, which count until they are applied or rejected.
    CompletableFuture<OffsetRange> propose(
            long in, int records, Supplier<CompletableFuture<OffsetRange>> proposal) {
        synchronized (this) {
            unapplied = (in == term ? unapplied : 0) + records;
            term = in;
        }
        CompletableFuture<OffsetRange> result = proposal.get();
        var _ =
                result.whenComplete((_, failure) -> {
                    Throwable cause =
                            failure instanceof CompletionException ? failure.getCause() : failure;
                    if (cause instanceof LogUnavailableException) {
                        rejected(in, records);
                    }
                });
        return result;
    }

    private synchronized void rejected(long in, int records) {
        unapplied -= in == term ? records : 0;
    }

    synchronized void applied(long index, int records) {
        appliedIndex = index;
        unapplied -= records;
    }
}
