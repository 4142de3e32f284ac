// caught by: RetentionTest.keepsASegmentWhoseFirstRecordIsTooOldAndWhoseLastIsNot
// symptom: records are gone before their retention is over
// in: Roller
private boolean mayDelete(Segment oldest) throws IOException {
    if (segments.bytes() - oldest.readable() >= config.retainBytes()) {
        return true;
    }
    if (config.retainAge().equals(SegmentedLogConfig.FOREVER)) {
        return false;
    }
    Optional<Instant> last = oldest.firstTime();
    return last.isPresent()
            && clock.isOlder(
                    last.get(), config.retainAge(), () -> segments.writtenBy(oldest.base()));
}
