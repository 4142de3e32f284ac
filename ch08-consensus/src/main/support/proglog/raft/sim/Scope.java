package proglog.raft.sim;

/// How much of Raft a run needs. Each scope includes those before it.
public enum Scope {
    /// Elections on a bad network. No client appends, and no server crashes.
    ELECTIONS,
    /// Clients append, and the first leader stays.
    REPLICATION,
    /// Leaders change, so logs differ.
    NEW_LEADERS,
    /// Servers crash, leadership is handed over, and clients read.
    CRASHES,
    /// Voters come and go.
    VOTERS,
    /// Servers take snapshots.
    SNAPSHOTS;

    Milestone milestone() {
        return switch (this) {
            case ELECTIONS -> Milestone.ELECTIONS;
            case REPLICATION -> Milestone.COMMIT;
            case NEW_LEADERS -> Milestone.OLD_ENTRIES;
            case CRASHES -> Milestone.CRASHES;
            case VOTERS -> Milestone.MEMBERSHIP;
            case SNAPSHOTS -> Milestone.SEND_SNAPSHOTS;
        };
    }
}
