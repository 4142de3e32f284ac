// breaks: ELECTION_SAFETY
// in: Raft
public Output output() {
    List<OutgoingMessage> messages = new ArrayList<>(messagesToOthers());
    if (rules.role() instanceof Leading leading) {
        leading.proceed();
        messages.addAll(messagesToOthers());
    }
    Optional<Snapshot> installed = rules.takeInstalledSnapshot();
    installed.ifPresent(snapshot -> lastApplied = snapshot.lastIncludedIndex());
    return new Output(
            state.currentTerm(),
            ServerState.NOBODY,
            installed,
            state.log().takeUnsaved(),
            messages,
            committed(),
            rules.takeReads(),
            state.takeMessagesOnceStored());
}
