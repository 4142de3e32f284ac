// breaks: ELECTION_SAFETY, STATE_MACHINE_SAFETY, LEADER_COMPLETENESS
// in: ServerState
void sendOnceStored(String to, Message message) {
    messages.add(new OutgoingMessage(to, message));
}
