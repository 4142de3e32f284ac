// breaks: STATE_MACHINE_SAFETY, NO_FAILURE
// in: Follower
void accept(AppendEntries request) {
    EntryLog log = state.log();
    boolean success =
            request.term() >= state.currentTerm()
                    && log.contains(request.prevLogIndex(), request.prevLogTerm());
    long matchIndex =
            success
                    ? request.prevLogIndex() + request.entries().size()
                    : log.lastPossibleMatch(request.prevLogIndex());
    if (success) {
        for (LogEntry entry : request.entries()) {
            if (!log.contains(entry.index(), entry.term())) {
                log.deleteFrom(entry.index());
                log.append(entry);
            }
        }
        state.commitUpTo(Math.min(request.leaderCommit(), log.lastIndex()));
    }
    state.sendOnceStored(
            request.leaderId(),
            new AppendEntries.Reply(
                    state.currentTerm(), state.id(), success, matchIndex, request.call()));
}
