package proglog.raft.sim;

import java.util.List;
import java.util.stream.Stream;

/// How much of Raft a run needs, by the stages of the lesson. Each milestone includes those before
/// it.
enum Milestone {
    /// Elections on a bad network. No client appends, and no server crashes.
    ELECTIONS,
    /// Clients append, and the first leader stays. No entry has to be applied.
    REPLICATION,
    /// Entries are committed and applied.
    COMMIT,
    /// A vote compares two logs.
    NEW_LEADERS,
    /// Leaders change, so logs differ.
    LOG_REPAIR,
    /// A leader commits the entries of earlier terms only with one of its own.
    OLD_ENTRIES,
    /// Servers crash, leadership is handed over, and clients read.
    CRASHES,
    /// Voters come and go.
    MEMBERSHIP,
    /// Late replies arrive from a voter that has returned. No later milestone has them.
    RETURNING_VOTER,
    /// Servers take snapshots, and no follower needs a discarded entry.
    SNAPSHOTS,
    /// Leaders send their snapshots, also to a removed voter that returns with an empty disk.
    SEND_SNAPSHOTS;

    boolean includes(Milestone other) {
        return compareTo(other) >= 0;
    }

    /// The milestone of this one's random runs. Chance would ask too much of a Raft that has only a
    /// part of the rules for new leaders or for snapshots, and it never replaces a disk.
    Milestone ofRandomRuns() {
        return switch (this) {
            case NEW_LEADERS, LOG_REPAIR -> COMMIT;
            case RETURNING_VOTER, SNAPSHOTS -> MEMBERSHIP;
            default -> this;
        };
    }

    boolean keepsTheFirstLeader() {
        return this == REPLICATION || this == COMMIT;
    }

    /// What may strike in a run, but for changes of the voters.
    List<Trouble> troubles() {
        return Stream.of(Trouble.values()).filter(this::has).toList();
    }

    private boolean has(Trouble trouble) {
        return switch (trouble) {
            case CUT_OFF, SPLIT, CONNECT -> true;
            case WAKE, CUT_OFF_AND_WAKE, CUT_OFF_AND_SLOW_DOWN, CUT_OFF_AND_PAUSE ->
                    !keepsTheFirstLeader();
            case CRASH, TRANSFER -> includes(CRASHES);
            case SNAPSHOT -> includes(SNAPSHOTS);
            case CHANGE_VOTERS -> false;
        };
    }
}
