// caught by: SequencesTest.takesABatchOnlyAfterTheOneBeforeItEvenIfThatIsInFlight
// symptom: after a change of the leader, a producer's records are out of order
// in: Sequences
private void requireNext(long producer, List<Sent> known, Sent batch) {
    if (known.isEmpty()) {
        return;
    }
    Sent last = known.getLast();
    if (batch.epoch() < last.epoch()) {
        throw Refusal.OLD_EPOCH.exception();
    }
    if (batch.sequence() < (batch.epoch() > last.epoch() ? 0 : last.next())
            && !resumes(producer, known, batch)) {
        throw Refusal.GAP.exception();
    }
}
