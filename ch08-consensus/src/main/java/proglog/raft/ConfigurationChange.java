package proglog.raft;

import java.util.HashMap;
import java.util.Map;

/// Gives one server a vote, or takes it away (thesis, chapter 4). Lives for one term of a leader.
/// Not thread-safe.
///
/// Any majority before such a change and any majority after it have a server in common. That holds
/// for one change at a time, so the next one has to wait until the last one is committed.
final class ConfigurationChange {

    private final ServerState state;
    private final Leader leader;
    private final Map<String, Long> addedAfter = new HashMap<>(); // which call, by server
    private String learner = ServerState.NOBODY; // gets a vote when it has caught up
    private String removed = ServerState.NOBODY; // gets entries until its removal is committed
    private long roundEnd; // the last index when the learner's current round began
    private long roundMillis; // when that was

    ConfigurationChange(ServerState state, Leader leader) {
        this.state = state;
        this.leader = leader;
    }

    /// Starts to replicate to `server`, which becomes a voter when it has caught up. Returns
    /// whether that is possible now.
    boolean add(String server) {
        if (!isPossible() || state.voters().contains(server)) {
            return false;
        }
        leader.addFollower(server);
        addedAfter.put(server, leader.calls().last());
        learner = server;
        beginRound();
        return true;
    }

    /// Whether `message` answers a call from before its sender was added. The sender may have lost
    /// its disk since, and a leader that believed the reply would never send it those entries.
    boolean isOfEarlierStay(Message message) {
        return message instanceof AppendEntries.Reply reply
                && reply.term() == state.currentTerm()
                && reply.call() <= addedAfter.getOrDefault(reply.from(), -1L);
    }

    /// Takes the vote of `server`, or gives up adding it. Returns whether that is possible now.
    boolean remove(String server) {
        if (server.equals(learner)) {
            leader.removeFollower(learner);
            learner = ServerState.NOBODY;
            return true;
        }
        VoterSet others = state.voters().without(server);
        if (!isPossible() || !state.voters().contains(server) || others.servers().isEmpty()) {
            return false;
        }
        leader.append(others);
        removed = server;
        return true;
    }

    /// The last change is committed, and so is an entry of this term: without the latter, a change
    /// from an earlier term that this leader lacks could still be committed beside the new one.
    private boolean isPossible() {
        return state.log().hasVotersWithin(state.commitIndex())
                && state.log().termAt(state.commitIndex()) == state.currentTerm();
    }

    private void beginRound() {
        roundEnd = state.log().lastIndex();
        roundMillis = state.timer().nowMillis();
    }

    /// Replicates to the learner in rounds, each up to where the log ended when it began. When a
    /// round takes less than an election timeout, the learner delays the cluster no more than that
    /// (thesis, section 4.2.1).
    void proceed() {
        if (!removed.equals(ServerState.NOBODY)
                && state.log().hasVotersWithin(state.commitIndex())) {
            leader.removeFollower(removed);
            removed = ServerState.NOBODY;
        }
        if (learner.equals(ServerState.NOBODY) || leader.matchIndex(learner) < roundEnd) {
            return;
        }
        long tookMillis = state.timer().nowMillis() - roundMillis;
        if (tookMillis >= state.config().electionTimeoutMillis()) {
            beginRound();
        } else if (isPossible()) {
            leader.append(state.voters().with(learner));
            learner = ServerState.NOBODY;
        }
    }

    /// Whether this leader was removed from the voters, and the removal is committed: then it steps
    /// down (thesis, section 4.2.2).
    boolean hasRemovedLeader() {
        return !state.voters().contains(state.id())
                && state.log().hasVotersWithin(state.commitIndex());
    }
}
