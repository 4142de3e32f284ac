package proglog.consensus;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;

/// Records of one batch and their offsets: all, or some of a huge packed batch. Immutable.
///
/// @param values gives the values in turn, from the one at an index on
record PlacedBatch(OffsetRange offsets, Instant time, IntFunction<Supplier<Bytes>> values) {

    /// The records of `entry` that include the one at `offset`. Fails with
    /// [OffsetOutOfRangeException] if it has none there, because retention deleted that entry
    /// meanwhile.
    static PlacedBatch holding(long offset, StoredEntry entry, Optional<LogExtension> extension) {
        OffsetRange offsets =
                new OffsetRange(entry.firstOffset(), entry.firstOffset() + entry.records());
        if (!offsets.contains(offset)) {
            throw new OffsetOutOfRangeException(offset, offsets);
        }
        BatchCommand batch = BatchCommand.decode(entry.command());
        Instant time = Instant.ofEpochSecond(0, batch.timeNanos());
        BatchView view = BatchView.of(entry.command()).orElseThrow();
        if (!view.isPacked()) {
            return new PlacedBatch(offsets, time, from -> batch.valuesFrom(from)::next);
        }
        List<Bytes> some =
                extension
                        .orElseThrow(() ->
                                new CorruptLogException(
                                        "entry %s is a batch of a partition"
                                                .formatted(entry.index())))
                        .unpack(view.first(), (int) (offset - offsets.first()));
        return new PlacedBatch(
                new OffsetRange(offset, offset + some.size()),
                time,
                from -> some.listIterator(from)::next);
    }

    boolean contains(long offset) {
        return offsets.contains(offset);
    }

    Supplier<Bytes> valuesFrom(long offset) {
        return values.apply((int) (offset - offsets.first()));
    }

    LogRecord recordAt(long offset) {
        return new LogRecord(offset, time, valuesFrom(offset).get());
    }
}
