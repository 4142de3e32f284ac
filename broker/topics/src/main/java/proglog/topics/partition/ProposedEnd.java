package proglog.topics.partition;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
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

    private final LongSupplier recordsEnd;
    private long term; // of the last proposal; guarded by this, as those below
    private long unapplied; // records that were proposed in that term
    private long appliedIndex;

    /// @param recordsEnd returns the offset after the last applied record that is no marker
    ProposedEnd(LongSupplier recordsEnd) {
        this.recordsEnd = recordsEnd;
    }

    /// Fails unless only markers lie between `offset` and the next batch of the term `in`.
    /// Proposals come one at a time, so a log that is settled stays so during this call.
    void require(long in, long offset, CommandLog log) {
        if (!isSettled(in, log) || offset < recordsEnd.getAsLong() || offset > log.nextOffset()) {
            throw Rejection.UNEXPECTED_END.exception();
        }
    }

    private synchronized boolean isSettled(long in, CommandLog log) {
        return (in != term || unapplied == 0) && log.nextIndex() > appliedIndex;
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
