package proglog.consensus;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;

/// Waits until a read on this node meets the consistency that its caller asked for. Thread-safe.
///
/// A follower learns a moment after the leader that a record is committed. The append that it
/// forwarded does not wait for this: the next read on this node does.
public final class ReadConsistency {

    // A node that is cut off may never get the record.
    private static final Duration MAX_LAG = Duration.ofSeconds(2);

    private final Consensus<?> consensus;
    private final LongSupplier applied; // the offset after the last applied record
    private final AppliedRecords records;
    private final LeaderWatch watch;
    private final ReplicatedLogConfig config;
    private final AtomicLong acknowledged = new AtomicLong(); // the offset after the last append

    public ReadConsistency(
            Consensus<?> consensus,
            LongSupplier applied,
            AppliedRecords records,
            LeaderWatch watch,
            ReplicatedLogConfig config) {
        this.consensus = consensus;
        this.applied = applied;
        this.records = records;
        this.watch = watch;
        this.config = config;
    }

    /// An append on this node was acknowledged; its last offset is the one before `next`.
    public void acknowledged(long next) {
        acknowledged.accumulateAndGet(next, Math::max);
    }

    /// Waits until this node can read every append that it acknowledged, but not for long.
    public void awaitAcknowledged(Deadline deadline) {
        long next = acknowledged.get();
        if (next <= records.mark().next()) {
            return;
        }
        try {
            records.mark().awaitReadable(next - 1, deadline.atMost(MAX_LAG));
        } catch (LogUnavailableException _) {
            acknowledged.compareAndSet(next, 0); // the next read does not wait again
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Fails with [LogUnavailableException] if that is impossible before `deadline`.
    public void await(Consistency consistency, Deadline deadline) {
        switch (consistency) {
            case Consistency.Local _ -> awaitAcknowledged(deadline);
            case Consistency.Linearizable _ -> {
                Deadline limit = deadline.atMost(config.patience());
                awaitBarrier(limit);
                // This node's disk may not have all that it has applied.
                records.mark().await(Consistency.atLeast(applied.getAsLong() - 1), limit);
            }
            case Consistency.AtLeast _ -> records.mark().await(consistency, deadline);
        }
    }

    // During an election there is no leader to ask, so it asks again.
    private void awaitBarrier(Deadline deadline) {
        boolean isReached = false;
        while (!isReached) {
            long seen = watch.changes();
            try {
                deadline.await(consensus.barrier());
                isReached = true;
            } catch (LogUnavailableException failure) {
                if (!watch.canTryAgain(seen, deadline)) {
                    throw failure;
                }
            } catch (OutcomeUnknownException late) {
                throw new LogUnavailableException(
                        "no majority confirmed in time which records are committed", late);
            }
        }
    }
}
