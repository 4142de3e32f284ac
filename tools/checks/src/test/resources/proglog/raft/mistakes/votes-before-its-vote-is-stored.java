// breaks: ELECTION_SAFETY
// in: Follower
void answer(RequestVote request) {
    boolean isFree =
            state.votedFor().equals(ServerState.NOBODY)
                    || state.votedFor().equals(request.candidateId());
    boolean granted =
            request.term() >= state.currentTerm()
                    && isFree
                    && state.log().isUpToDate(request.lastLogIndex(), request.lastLogTerm());
    if (granted) {
        state.voteFor(request.candidateId());
        state.timer().reset();
    }
    state.send(
            request.candidateId(),
            new RequestVote.Reply(state.currentTerm(), state.id(), granted));
}
