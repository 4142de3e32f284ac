package proglog.raft;

/// What a server is at the moment.
public enum RaftRole {
    /// Copies the log of a leader, or waits for one.
    FOLLOWER,
    /// Asks whether it would win an election.
    PRE_CANDIDATE,
    /// Asks for votes.
    CANDIDATE,
    /// Takes proposals and decides what is committed.
    LEADER
}
