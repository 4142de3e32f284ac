// breaks: LEADER_COMPLETENESS, STATE_MACHINE_SAFETY
// in: EntryLog
boolean isUpToDate(long lastLogIndex, long lastLogTerm) {
    return true;
}
