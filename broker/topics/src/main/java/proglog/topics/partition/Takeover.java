package proglog.topics.partition;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import proglog.Deadline;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusStats.Role;

/// Waits while a replica that has just been elected applies the entries of earlier leaders. All
/// callers together wait only for a limited time in each term. Thread-safe.
final class Takeover {

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Duration POLL_PERIOD = Duration.ofMillis(5);

    private final Consensus<?> raft;
    private long term = -1; // guarded by this, as the next
    private Deadline deadline = Deadline.never();

    Takeover(Consensus<?> raft) {
        this.raft = raft;
    }

    /// Whether the replica leads.
    boolean await() {
        BooleanSupplier isSettled =
                () -> raft.leadership().isSelf() || raft.stats().role() != Role.LEADER;
        if (!isSettled.getAsBoolean()) {
            var _ = deadline(raft.stats().term()).poll(POLL_PERIOD, isSettled);
        }
        return raft.leadership().isSelf();
    }

    private synchronized Deadline deadline(long now) {
        if (now != term) {
            term = now;
            deadline = Deadline.after(LIMIT);
        }
        return deadline;
    }
}
