package proglog.raft;

import java.util.Set;
import java.util.TreeSet;

/// Asks whether it would win before it starts an election (thesis, section 9.6). Not thread-safe.
///
/// A server that was cut off would otherwise come back with a high term and depose a leader that
/// works. This changes no term and no vote, so nothing has to be stored.
final class PreCandidate implements ServerRole {

    private final ServerState state;
    private final Set<String> votes = new TreeSet<>();

    PreCandidate(ServerState state) {
        this.state = state;
    }

    /// Answers another server that asks. `hasLeader` says whether this server knows a leader that
    /// works.
    static void answer(PreVote request, ServerState state, boolean hasLeader) {
        boolean granted =
                request.term() >= state.currentTerm()
                        && !hasLeader
                        && state.log().isUpToDate(request.lastLogIndex(), request.lastLogTerm());
        state.send(
                request.candidateId(), new PreVote.Reply(state.currentTerm(), state.id(), granted));
    }

    void ask() {
        state.follow(ServerState.NOBODY);
        state.timer().reset();
        state.send(state.id(), new PreVote.Reply(state.currentTerm(), state.id(), true));
        for (String server : state.voters().without(state.id()).servers()) {
            state.send(
                    server,
                    new PreVote(
                            state.currentTerm(),
                            state.id(),
                            state.log().lastIndex(),
                            state.log().lastTerm()));
        }
    }

    /// Counts a response. Returns whether this server would win.
    boolean wouldWin(PreVote.Reply reply) {
        if (reply.voteGranted()) {
            votes.add(reply.from());
        }
        return state.voters().isMajority(votes);
    }
}
