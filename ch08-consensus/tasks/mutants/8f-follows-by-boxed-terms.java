// caught by: ServerRulesTest.comparesLargeTerms
// symptom: from its 128th term on, the cluster elects one leader after the other
// in: ServerRules
private void followSenderOf(Message.Request request) {
    Long term = request.term();
    Long current = state.currentTerm();
    if (term == current) {
        state.follow(request.from());
        state.timer().heardLeader();
        role = follower;
    }
}
