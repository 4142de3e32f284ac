// breaks: LEADER_COMPLETENESS, STATE_MACHINE_SAFETY, ELECTION_SAFETY
// in: ConfigurationChange
private boolean isPossible() {
    return true;
}
