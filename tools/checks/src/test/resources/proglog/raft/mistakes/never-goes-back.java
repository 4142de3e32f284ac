// breaks: RECOVERY
// in: Leader
private void updateIndexes(AppendEntries.Reply reply) {
    if (reply.success()) {
        matchIndex.merge(reply.from(), reply.matchIndex(), Math::max);
        nextIndex.merge(reply.from(), reply.matchIndex() + 1, Math::max);
    }
}
