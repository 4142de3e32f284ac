// breaks: LEADER_COMPLETENESS, STATE_MACHINE_SAFETY
// in: Leader
private void advanceCommitIndex() {
    state.commitUpTo(state.voters().reachedByMajority(this::matchIndex));
}
