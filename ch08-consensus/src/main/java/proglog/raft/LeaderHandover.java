package proglog.raft;

/// Hands leadership over to another server (thesis, section 3.10). Not thread-safe.
final class LeaderHandover {

    private final ServerState state;
    private final Leader leader;
    private final String target;
    private final long deadlineMillis;
    private boolean isSent;

    LeaderHandover(ServerState state, Leader leader, String target) {
        this.state = state;
        this.leader = leader;
        this.target = target;
        this.deadlineMillis = state.timer().nowMillis() + state.config().electionTimeoutMillis();
    }

    /// Whether the leader takes no proposals, because the target has to catch up. It takes some
    /// again if the target has not become the leader within an election timeout.
    boolean isUnderWay() {
        return state.timer().nowMillis() < deadlineMillis;
    }

    void proceed() {
        if (isUnderWay() && !isSent && leader.matchIndex(target) == state.log().lastIndex()) {
            state.send(target, new TimeoutNow(state.currentTerm(), state.id()));
            isSent = true;
        }
    }
}
