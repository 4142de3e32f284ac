package proglog.raft;

/// What a server is at the moment. Figure 4 of the paper, with pre-votes:
///
/// ```text
///            times out                 majority would vote            majority of votes
///  Follower ──────────▶ PreCandidate ─────────────────────▶ Candidate ────────────────▶ Leader
///      ▲                      │                                 │                         │
///      └──────────────────────┴── a leader, or a higher term ───┴─────────────────────────┘
/// ```
sealed interface ServerRole permits Follower, PreCandidate, Candidate, Leading {
    /// Whether `message` goes on to the rules, or is dropped.
    default boolean heeds(Message message) {
        return true;
    }
}
