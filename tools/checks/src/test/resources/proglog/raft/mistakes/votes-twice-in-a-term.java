// breaks: ELECTION_SAFETY
// in: Follower
void answer(RequestVote request) {
    boolean granted =
            request.term() >= state.currentTerm()
                    && state.log().isUpToDate(request.lastLogIndex(), request.lastLogTerm());
    if (granted) {
        state.voteFor(request.candidateId());
        state.timer().reset();
    }
    state.sendOnceStored(
            request.candidateId(),
            new RequestVote.Reply(state.currentTerm(), state.id(), granted));
}
