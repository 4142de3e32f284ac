// breaks: RECOVERY, LEADER_COMPLETENESS, STATE_MACHINE_SAFETY, NO_FAILURE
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
        if (!request.entries().isEmpty()
                && request.prevLogIndex() >= log.snapshot().lastIncludedIndex()) {
            log.deleteFrom(request.prevLogIndex() + 1);
            request.entries().forEach(log::append);
        }
        state.commitUpTo(Math.min(request.leaderCommit(), matchIndex));
    }
    state.sendOnceStored(
            request.leaderId(),
            new AppendEntries.Reply(
                    state.currentTerm(), state.id(), success, matchIndex, request.call()));
}
