package proglog.raft;

/// How patient a server is, and how much it sends at once. Immutable.
///
/// @param electionTimeoutMillis a follower that hears no leader for this long, and up to twice as
///   long, starts an election
/// @param heartbeatMillis how often an idle leader is heard; well below the election timeout
/// @param maxMessageBytes how many bytes of entries, or of a snapshot, one message carries
/// @param preVote whether a server asks if it would win before it starts an election, so that one
///   that was cut off does not depose a working leader
public record RaftConfig(
        long electionTimeoutMillis, long heartbeatMillis, int maxMessageBytes, boolean preVote) {

    /// For servers in one data centre.
    public static final RaftConfig DEFAULT = new RaftConfig(1000, 100, 1024 * 1024, true);
}
