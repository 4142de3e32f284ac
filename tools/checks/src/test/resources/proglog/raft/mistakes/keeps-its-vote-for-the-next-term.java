// breaks: RECOVERY
// in: ServerState
void enterTerm(long term) {
    currentTerm = term;
    leaderId = NOBODY;
}
