package proglog.raft;

import java.util.HashMap;
import java.util.Map;

/// Tracks a leader's RPCs and their responses, which show when a follower can be sent more, and
/// whether a majority still follows the leader. Not thread-safe.
final class LeaderCalls {

    private final ServerState state;
    private final long electedMillis;
    private final Map<String, Long> begun = new HashMap<>(); // the last call with entries or data
    private final Map<String, Long> answered = new HashMap<>(); // the last call that was answered
    private final Map<String, Long> heardMillis = new HashMap<>(); // when a response came last
    private final Map<String, Long> told = new HashMap<>(); // the last commitIndex that was sent
    private long last; // call
    private long heartbeatMillis; // when the next heartbeat is due

    LeaderCalls(ServerState state) {
        this.state = state;
        this.electedMillis = state.timer().nowMillis();
        this.heartbeatMillis = electedMillis;
    }

    /// Numbers a call that needs a response before the follower is sent more.
    long begin(String follower) {
        long call = next();
        begun.put(follower, call);
        return call;
    }

    /// Numbers any other call.
    long next() {
        last++;
        return last;
    }

    long last() {
        return last;
    }

    void answered(String follower, long call) {
        answered.merge(follower, call, Math::max);
        heardMillis.put(follower, state.timer().nowMillis());
    }

    /// Whether a follower can be sent more. A call counts as lost when a later call, such as a
    /// heartbeat, got its response first.
    boolean isIdle(String follower) {
        return answered.getOrDefault(follower, 0L) >= begun.getOrDefault(follower, 0L);
    }

    void tellCommitIndex(String follower, long commitIndex) {
        told.put(follower, commitIndex);
    }

    long toldCommitIndex(String follower) {
        return told.getOrDefault(follower, 0L);
    }

    /// Whether a majority has responded to a later call, which proves that this server was the
    /// leader when that call was sent.
    boolean isConfirmedAfter(long call) {
        return call < majority(answered, 0, Long.MAX_VALUE);
    }

    /// Whether a majority has responded within an election timeout. A leader that cannot reach a
    /// majority steps down, so that its clients look for another leader (thesis, section 6.2).
    boolean hasMajority() {
        long now = state.timer().nowMillis();
        return now - majority(heardMillis, electedMillis, now)
                < state.config().electionTimeoutMillis();
    }

    private long majority(Map<String, Long> reached, long byDefault, long byLeader) {
        return state.voters()
                .reachedByMajority(server ->
                        server.equals(state.id())
                                ? byLeader
                                : reached.getOrDefault(server, byDefault));
    }

    boolean isHeartbeatDue() {
        return state.timer().nowMillis() >= heartbeatMillis;
    }

    void heartbeatSent() {
        heartbeatMillis = state.timer().nowMillis() + state.config().heartbeatMillis();
    }

    long heartbeatMillis() {
        return heartbeatMillis;
    }
}
