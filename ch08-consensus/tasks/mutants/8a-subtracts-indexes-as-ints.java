// caught by: VoteTest.comparesLargeNumbers
// symptom: after billions of entries, a server with an old log was elected
// in: EntryLog
boolean isUpToDate(long lastLogIndex, long lastLogTerm) {
    int newer = (int) (lastLogTerm - lastTerm());
    return newer == 0 ? (int) (lastLogIndex - lastIndex()) >= 0 : newer > 0;
}
