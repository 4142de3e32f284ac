package proglog.named;

import java.time.Duration;

/// The lanes of a node. Each kind of step has its own, because one kind may wait for another.
/// Thread-safe.
///
/// The lanes are wider than a node has CPUs, because a step mostly waits for syncs and for peers.
///
/// @param files claims, opens and deletes replicas
/// @param elections holds elections, and hands over the leaderships of a node that stops
/// @param voters adds and removes voters
/// @param balance returns leaderships to the preferred leaders
record Lanes(Lane files, Lane elections, Lane voters, Lane balance) {

    Lanes() {
        this(
                new Lane("log-replica", 16, Duration.ofSeconds(10)),
                new Lane("log-election", 32, Duration.ofSeconds(5)),
                new Lane("log-voters", 16, Duration.ofSeconds(10)),
                new Lane("log-balance", 8, Duration.ofSeconds(10)));
    }

    /// Lets waiting steps pass those that hang.
    void advance() {
        files.advance();
        elections.advance();
        voters.advance();
        balance.advance();
    }

    /// Whether the node has more urgent work than to move leaders.
    boolean areRecovering() {
        return files.isCrowded() || !elections.isIdle() || voters.isCrowded();
    }
}
