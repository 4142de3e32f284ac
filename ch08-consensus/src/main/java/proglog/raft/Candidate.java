package proglog.raft;

import java.util.Set;
import java.util.TreeSet;

/// Asks for votes: figure 2, "Rules for Servers", "Candidates". Lives for one election. Not
/// thread-safe.
final class Candidate implements ServerRole {

    private final ServerState state;
    private final Set<String> votes = new TreeSet<>();

    Candidate(ServerState state) {
        this.state = state;
    }

    /// On conversion to candidate, start election.
    void startElection() {
        // Increment currentTerm
        state.enterTerm(state.currentTerm() + 1);
        // Vote for self. Like any other vote, it counts when it is on disk.
        state.voteFor(state.id());
        state.sendOnceStored(
                state.id(), new RequestVote.Reply(state.currentTerm(), state.id(), true));
        // Reset election timer
        state.timer().reset();
        // Send RequestVote RPCs to all other servers
        for (String server : state.voters().without(state.id()).servers()) {
            state.sendOnceStored(
                    server,
                    new RequestVote(
                            state.currentTerm(),
                            state.id(),
                            state.log().lastIndex(),
                            state.log().lastTerm()));
        }
    }

    /// Counts a vote. Returns whether this server has won.
    boolean hasWon(RequestVote.Reply reply) {
        if (reply.voteGranted()) {
            votes.add(reply.from());
        }
        // If votes received from majority of servers: become leader
        return state.voters().isMajority(votes);
    }
}
