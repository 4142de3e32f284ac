package proglog.consensus.records;

import java.time.Instant;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.BatchCommand;
import proglog.consensus.StoredEntry;

/// A batch and its offsets. Immutable.
record PlacedBatch(OffsetRange offsets, BatchCommand batch) {

    /// The batch of `entry`, which has the record at `offset`. Fails with
    /// [OffsetOutOfRangeException] if it has not, because retention deleted that entry meanwhile.
    static PlacedBatch holding(long offset, StoredEntry entry) {
        OffsetRange offsets =
                new OffsetRange(entry.firstOffset(), entry.firstOffset() + entry.records());
        if (!offsets.contains(offset)) {
            throw new OffsetOutOfRangeException(offset, offsets);
        }
        return new PlacedBatch(offsets, BatchCommand.decode(entry.command()));
    }

    boolean contains(long offset) {
        return offsets.contains(offset);
    }

    /// The time of its records.
    Instant time() {
        return Instant.ofEpochSecond(0, batch.timeNanos());
    }

    LogRecord recordAt(long offset) {
        return new LogRecord(
                offset, time(), batch.valuesFrom((int) (offset - offsets.first())).next());
    }
}
