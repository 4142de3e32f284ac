package proglog.named;

import java.time.Duration;

/// The lanes of a node. Each kind of step has its own, because one kind may wait for another.
/// Thread-safe.
///
/// Most lanes are wider than a node has CPUs, because their steps mostly wait for peers.
///
/// @param files creates, opens and deletes replicas
/// @param claims stores the tickets of new replicas, whose edits share a change of the catalogue
/// @param elections holds elections, and hands over the leaderships of a node that stops
/// @param voters adds and removes voters
/// @param balance returns leaderships to the preferred leaders
record Lanes(Lane files, Lane claims, Lane elections, Lane voters, Lane balance) {

    Lanes() {
        this(
                new Lane(
                        "log-replica",
                        Math.min(Runtime.getRuntime().availableProcessors() + 1, 16),
                        16,
                        Duration.ofSeconds(5)),
                new Lane("log-claim", 64, Duration.ofSeconds(10)),
                new Lane("log-election", 32, Duration.ofSeconds(5)),
                new Lane("log-voters", 16, Duration.ofSeconds(10)),
                new Lane("log-balance", 8, Duration.ofSeconds(10)));
    }

    /// Lets waiting steps pass those that hang.
    void advance() {
        files.advance();
        claims.advance();
        elections.advance();
        voters.advance();
        balance.advance();
    }

    /// Whether further replicas are about to be opened or elected.
    boolean areStartingReplicas() {
        return !files.isIdle() || !claims.isIdle() || !elections.isIdle();
    }

    /// Whether the node has more urgent work than to move leaders.
    boolean areRecovering() {
        return files.isCrowded() || !elections.isIdle() || voters.isCrowded();
    }
}
