package proglog.raft;

/// Tells a server to start an election at once, because the leader hands over to it (thesis,
/// section 3.10). Immutable.
///
/// @param term leader's term
/// @param leaderId the leader that hands over
public record TimeoutNow(long term, String leaderId) implements Message.Request {

    @Override
    public String from() {
        return leaderId;
    }
}
