package proglog.topics.decisions;

import java.time.Duration;
import java.util.Optional;
import proglog.topics.catalogue.Assignments;

/// Decides when a replica starts an election, once a majority of the replicas agrees that the
/// partition has no leader. Not thread-safe.
///
/// This agreement replaces Raft's pre-vote: a partitioned node cannot depose a leader. The replicas
/// become candidates in turn, because the first may lack entries. A replica that learns of an
/// election skips a turn, because it may not know the winner yet and would depose it.
///
/// Turns pass more slowly while many of the node's partitions need a leader. Their elections share
/// a disk and the CPUs, and a second candidate would only add to the work that delays the first.
/// Once most partitions have a leader, the remaining partitions wait no longer than a single
/// partition would.
final class ElectionTurns {

    private static final long FIRST_TURN_NANOS = Duration.ofMillis(200).toNanos();
    private static final long TURN_NANOS = Duration.ofMillis(700).toNanos();

    private static final long NANOS_PER_OTHER_PARTITION = Duration.ofMillis(25).toNanos();

    private long term = -1;
    private Optional<Long> termSince = Optional.empty(); // empty if it was opened in that term
    private Optional<Long> countedUntil = Optional.empty(); // empty without an agreement
    private long waitedNanos; // since the first turn began, by a clock that many elections slow
    private int elections; // that this replica has begun since then

    /// The partition has a leader, or too few replicas say that it has none.
    void reset() {
        countedUntil = Optional.empty();
        waitedNanos = 0;
        elections = 0;
    }

    /// Records that the replica is in the term `current` at `nanos`; 0 in a new partition.
    void see(long current, long nanos) {
        if (current != term) {
            termSince = term < 0 ? Optional.empty() : Optional.of(nanos);
            term = current;
        }
    }

    /// How many nanoseconds the replica has yet to wait; 0 if it starts an election at `nanos`.
    ///
    /// @param place its place among the replicas that may be candidates, from 0
    /// @param leaderless how many of the node's partitions need a leader
    long takeTurn(int place, long leaderless, long nanos) {
        long turnNanos = TURN_NANOS + Math.max(0, leaderless - 1) * NANOS_PER_OTHER_PARTITION;
        long counted = countedUntil.orElse(nanos + (term == 0 ? 0 : FIRST_TURN_NANOS));
        countedUntil = Optional.of(nanos - counted < 0 ? counted : nanos);
        if (nanos - counted < 0) {
            return counted - nanos;
        }
        waitedNanos += (long) ((nanos - counted) * ((double) TURN_NANOS / turnNanos));
        // Each round takes longer, because an election on a busy machine may need more than one
        // turn.
        long round = (long) Assignments.REPLICATION_FACTOR * elections * (elections + 1) / 2;
        long turn = place * (elections + 1L) + round;
        long left = Math.ceilDiv(turn * TURN_NANOS - waitedNanos, 1_000_000);
        long wait =
                Math.max(
                        Math.max(0, left) * Math.ceilDiv(1_000_000 * turnNanos, TURN_NANOS),
                        termSince.map(heard -> heard + turnNanos - nanos).orElse(0L));
        elections += wait == 0 ? 1 : 0;
        return wait;
    }
}
