// breaks: LOG_MATCHING, STATE_MACHINE_SAFETY
// in: EntryLog
boolean contains(long index, long term) {
    return index <= lastIndex();
}
