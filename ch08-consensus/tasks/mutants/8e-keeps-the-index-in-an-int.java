// caught by: CommitTest.commitsWithLargeNumbers
// symptom: after two billion entries, the cluster commits no more
// in: Leader
private void advanceCommitIndex() {
    int n = (int) state.voters().reachedByMajority(this::matchIndex);
    if (n > state.commitIndex() && state.log().termAt(n) == state.currentTerm()) {
        state.commitUpTo(n);
    }
}
