// caught by: LogRepairTest.skipsALongTermWithLargeNumbers
// symptom: in an old cluster, a server that returns takes very long to catch up
// in: EntryLog
long lastPossibleMatch(long index) {
    if (index > lastIndex()) {
        return lastIndex();
    }
    Long conflicting = termAt(index);
    long match = index - 1;
    while (match > snapshot.lastIncludedIndex() && (Long) termAt(match) == conflicting) {
        match--;
    }
    return match;
}
