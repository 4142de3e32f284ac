package proglog.topics.transactions;

import proglog.OffsetRange;
import proglog.topics.v1.PartitionTransactionsState;

/// What a partition knows of the offsets of its markers: how many there have been, and those at its
/// two ends. Not thread-safe.
final class MarkerOffsets {

    private long count;
    private long tail; // the number of markers after the last record
    private OffsetRange deleted = new OffsetRange(0, 0); // the markers directly below the trims

    void appliedMarker() {
        count++;
        tail++;
    }

    void appliedRecords() {
        tail = 0;
    }

    long count() {
        return count;
    }

    /// The offset after the last record of a log that ends at `end`.
    long recordsEnd(long end) {
        return end - tail;
    }

    void trimmed(Trim trim) {
        if (trim.offset() > deleted.next()) {
            long first = trim.recordsEnd() <= deleted.next() ? deleted.first() : trim.recordsEnd();
            deleted = new OffsetRange(first, trim.offset());
        }
    }

    /// The first offset after the trims if they have deleted only markers from `offset` on, or else
    /// `offset`.
    long skipTrimmed(long offset) {
        return deleted.contains(offset) ? deleted.next() : offset;
    }

    /// The offsets `held` of a log that ends at `end`, up to the last record. They begin with the
    /// markers that the trims have deleted last.
    OffsetRange around(OffsetRange held, long end) {
        long first = held.first() == deleted.next() ? deleted.first() : held.first();
        return new OffsetRange(first, Math.clamp(recordsEnd(end), first, held.next()));
    }

    void writeTo(PartitionTransactionsState.Builder state) {
        state.setMarkers(count).setMarkersAtEnd(tail).setMarkersBelowTrim(deleted.size());
    }

    void restore(PartitionTransactionsState state, long trim) {
        count = state.getMarkers();
        tail = state.getMarkersAtEnd();
        deleted = new OffsetRange(trim - state.getMarkersBelowTrim(), trim);
    }
}
