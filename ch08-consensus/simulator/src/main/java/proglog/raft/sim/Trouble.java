package proglog.raft.sim;

/// What can happen to a simulated cluster.
enum Trouble {
    /// A server loses what is not on its disk, and starts again.
    CRASH,
    /// A server reaches no other.
    CUT_OFF,
    /// A server reaches no other, and one of them hears no leader.
    CUT_OFF_AND_WAKE,
    /// A server reaches no other, and its clock goes slow.
    CUT_OFF_AND_SLOW_DOWN,
    /// A server reaches no other, and its clock stands still for some election timeouts.
    CUT_OFF_AND_PAUSE,
    /// Two servers reach only each other.
    SPLIT,
    /// All servers reach each other again.
    CONNECT,
    /// The timer of a server runs out.
    WAKE,
    /// A server replaces its log by a snapshot.
    SNAPSHOT,
    /// An operator wants another leader.
    TRANSFER,
    /// An operator gives a server a vote, or takes it.
    CHANGE_VOTERS
}
