package proglog.topics.partition;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.background.BackgroundFailures;
import proglog.background.BackgroundThread;
import proglog.topics.catalogue.TopicSettings;

/// Moves the first offset of a partition by replicated trims, so that the offset is the same on all
/// replicas and never goes back with a new leader. Thread-safe.
///
/// The leader proposes what its retention would delete, and the replicas delete what was trimmed. A
/// replica deletes by itself only if its disk is full. If such a replica leads, it trims the
/// partition up to its own first record.
public final class StartOffset {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final ReplicaState state;
    private final AtomicBoolean isAdvancing = new AtomicBoolean();

    StartOffset(ReplicaState state) {
        this.state = state;
    }

    /// Fails with an `IllegalArgumentException` if a client may not trim a partition with
    /// `settings`.
    void requireMayTrim(TopicSettings settings) {
        if (settings.compacts() && !settings.deletes()) {
            throw new IllegalArgumentException(
                    "the topic keeps the latest record of each key: set"
                            + " cleanup.policy=compact,delete to trim it");
        }
    }

    /// Trims the partition below the committed `offset`, if this node leads in `term`. The proposal
    /// bypasses the admission, so that it frees a full disk.
    void raise(long term, long offset, Deadline deadline) {
        if (offset > state.trimmed()) {
            var _ = deadline.await(state.engine().propose(term, TrimCommand.below(offset, state)));
        }
    }

    /// Returns `held` once no later leader can have a lower first offset.
    OffsetRange confirm(OffsetRange held, Deadline deadline) {
        if (deleted(held) > state.trimmed()) {
            raise(state.engine().leadership().term(), held.first(), deadline);
        }
        return held;
    }

    /// Begins to trim what has expired, if this node leads. It does not wait.
    ///
    /// @param compacted returns the offset below which the compacted part has expired
    public void advance(LongSupplier compacted) {
        long term = state.engine().leadership().term();
        if (isDue(compacted) && isAdvancing.compareAndSet(false, true)) {
            BackgroundThread.once("log-trim", () -> trim(term, compacted));
        }
    }

    /// Whether [#advance] has anything to do.
    public boolean isDue(LongSupplier compacted) {
        try {
            return state.engine().leadership().isSelf() && wanted(compacted) > state.trimmed();
        } catch (CommitLogException failure) {
            BackgroundFailures.report("log-trim", failure);
            return false;
        }
    }

    // What had expired may have been due to other settings, or to entries that this leader's log
    // no longer has. So it looks again.
    private void trim(long term, LongSupplier compacted) {
        try {
            state.cleaning().checkRetention();
            raise(term, wanted(compacted), Deadline.after(PATIENCE));
        } finally { // after a failure, the next call of advance retries
            isAdvancing.set(false);
        }
    }

    private long wanted(LongSupplier compacted) {
        OffsetRange held = state.records().offsets();
        long expired = Math.max(state.cleaning().expiredOffset(), compacted.getAsLong());
        return Math.clamp(expired, deleted(held), held.next());
    }

    // Without a limit, only lost files explain missing records. The other replicas keep theirs.
    private long deleted(OffsetRange held) {
        return state.policy().isLimited() ? held.first() : 0;
    }
}
