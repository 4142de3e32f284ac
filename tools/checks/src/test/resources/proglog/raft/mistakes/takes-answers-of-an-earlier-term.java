// breaks: ELECTION_SAFETY, LOG_MATCHING, LEADER_COMPLETENESS, STATE_MACHINE_SAFETY
// in: ServerRules
void receive(Message message) {
    if (message.term() > state.currentTerm()) {
        state.enterTerm(message.term());
        becomeFollower();
    }
    switch (message) {
        case Message.Request request -> answer(request);
        case Message.Reply reply -> evaluate(reply);
    }
}
