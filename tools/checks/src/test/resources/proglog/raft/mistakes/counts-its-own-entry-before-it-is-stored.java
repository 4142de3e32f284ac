// breaks: LEADER_COMPLETENESS, STATE_MACHINE_SAFETY
// in: Leader
long append(LogEntry.Content content) {
    long index = state.log().lastIndex() + 1;
    state.log().append(new LogEntry(index, state.currentTerm(), content));
    state.send(
            state.id(),
            new AppendEntries.Reply(state.currentTerm(), state.id(), true, index, 0));
    return index;
}
