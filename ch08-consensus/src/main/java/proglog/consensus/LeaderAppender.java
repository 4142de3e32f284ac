package proglog.consensus;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLogException;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerSequence;

/// Proposes batches on the leader. It deduplicates batches that have a sequence, and assigns append
/// times that never decrease. Thread-safe.
public final class LeaderAppender {

    private final Consensus<OffsetRange> consensus;
    private final LogStateMachine machine;
    private final AppliedRecords records;
    private final ReplicatedLogConfig config;
    private final ReplicationSpans spans;

    private final ReentrantLock lock = new ReentrantLock();
    // Batches with a sequence that were proposed in this term, and may not have been applied yet.
    // They are added under the lock but removed without it: a proposing thread holds the lock while
    // it waits for the apply thread, which must not wait for the lock.
    private final Map<ProducerSequence, CompletableFuture<Acknowledged>> inFlight =
            new ConcurrentHashMap<>();
    private long term = -1; // of the batches in flight; guarded by lock
    private long timeNanos = Long.MIN_VALUE; // of the last proposed batch; guarded by lock

    LeaderAppender(
            Consensus<OffsetRange> consensus,
            LogStateMachine machine,
            AppliedRecords records,
            ReplicatedLogConfig config) {
        this.consensus = consensus;
        this.machine = machine;
        this.records = records;
        this.config = config;
        this.spans = new ReplicationSpans(config.telemetry().tracer());
    }

    /// Proposes `batch` if this node is the leader. The future completes once the batch is
    /// committed and this node can read it, has lost leadership or has timed out waiting for its
    /// disk. Unlike [ReplicatedLog#submit], this method neither routes nor retries.
    public CompletableFuture<Acknowledged> submit(Batch batch) {
        return submit(batch, consensus.leadership().term());
    }

    /// Proposes `batch` only if this node is the leader in the term `wanted`.
    public CompletableFuture<Acknowledged> submit(Batch batch, long wanted) {
        return submit(batch, Optional.empty(), wanted);
    }

    /// The same for a batch that may be `encoded` as a command already. Raft keeps that array.
    public CompletableFuture<Acknowledged> submit(
            Batch batch, Optional<byte[]> encoded, long wanted) {
        if (!consensus.leadership().isSelf()) {
            return CompletableFuture.failedFuture(notLeader());
        }
        byte[] command = encoded.isPresent() ? encoded.get() : BatchCommand.encode(batch);
        lock.lock();
        try {
            Leadership now = consensus.leadership();
            if (!now.isSelf() || now.term() != wanted) {
                return CompletableFuture.failedFuture(notLeader());
            }
            if (now.term() != term) {
                inFlight.clear();
                term = now.term();
            }
            machine.recent().requireRoom(batch.sequence(), config.clock());
            return batch.sequence().isNone()
                    ? propose(command)
                    : proposeOnce(batch.sequence(), command);
        } catch (CommitLogException failure) {
            return CompletableFuture.failedFuture(failure);
        } finally {
            lock.unlock();
        }
    }

    // Check `inFlight` first: within a term, a batch stays there until it is applied or rejected.
    private CompletableFuture<Acknowledged> proposeOnce(ProducerSequence sequence, byte[] command) {
        CompletableFuture<Acknowledged> earlier = inFlight.get(sequence);
        if (earlier != null && !earlier.isDone()) {
            return earlier.copy();
        }
        Optional<OffsetRange> applied = machine.find(sequence);
        if (applied.isPresent()) {
            inFlight.remove(sequence);
            return whenReadable(new Acknowledged(applied.get(), term, config.self().name()));
        }
        if (earlier != null) { // it failed, but may still be applied
            return earlier.copy();
        }
        CompletableFuture<Acknowledged> begun = propose(command);
        inFlight.put(sequence, begun);
        var _ = begun.whenComplete((_, failure) -> ended(sequence, begun, failure));
        return begun.copy();
    }

    // A batch with an unknown outcome stays in flight until it is applied, or until the next term:
    // by then, every entry of this term has been applied or is lost permanently.
    private void ended(
            ProducerSequence sequence,
            CompletableFuture<Acknowledged> begun,
            @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException e ? e.getCause() : failure;
        if (cause == null || cause instanceof LogUnavailableException) {
            inFlight.remove(sequence, begun);
        }
    }

    private CompletableFuture<Acknowledged> propose(byte[] command) {
        long proposedIn = term;
        Instant now = config.clock().instant();
        timeNanos =
                Math.max(Math.max(RaftLogReader.nanos(now), timeNanos), machine.lastTimeNanos());
        BatchCommand.stamp(command, timeNanos);
        return spans.around(
                proposedIn,
                () ->
                        consensus
                                .propose(proposedIn, Bytes.wrap(command))
                                .thenCompose(offsets ->
                                        whenReadable(
                                                new Acknowledged(
                                                        offsets,
                                                        proposedIn,
                                                        config.self().name()))));
    }

    private CompletableFuture<Acknowledged> whenReadable(Acknowledged done) {
        CompletableFuture<Acknowledged> readable = new CompletableFuture<>();
        records.whenReadable(done.offsets().next(), () -> readable.complete(done));
        // The batch is committed, so it may be acknowledged even if this node's disk hangs.
        return readable.isDone()
                ? readable
                : readable.completeOnTimeout(
                        done, config.patience().toNanos(), TimeUnit.NANOSECONDS);
    }

    /// Whether the batch with `sequence` is too old for a duplicate to be detected.
    boolean isForgotten(ProducerSequence sequence) {
        try {
            var _ = machine.find(sequence);
            return false;
        } catch (OutcomeUnknownException _) {
            return true;
        }
    }

    private NotLeaderException notLeader() {
        return new NotLeaderException(config.self().name(), consensus.leadership().leader());
    }
}
