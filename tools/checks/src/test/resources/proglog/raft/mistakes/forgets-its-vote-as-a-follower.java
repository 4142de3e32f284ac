// breaks: ELECTION_SAFETY
// in: ServerRules
private void followSenderOf(Message.Request request) {
    if (request.term() == state.currentTerm()) {
        if (role != follower) {
            state.voteFor(ServerState.NOBODY);
        }
        state.follow(request.from());
        state.timer().heardLeader();
        role = follower;
    }
}
