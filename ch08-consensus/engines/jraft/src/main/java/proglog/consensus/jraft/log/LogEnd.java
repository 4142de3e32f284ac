package proglog.consensus.jraft.log;

import java.nio.ByteBuffer;
import java.util.function.Function;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.consensus.Measure;
import proglog.storage.SegmentedLog;

/// The end of a log: what the header of the next entry depends on. Immutable.
///
/// @param nextIndex the index of the next entry
/// @param term the term of the last entry
/// @param nextOffset the offset of the next record
/// @param timeNanos when the last record was appended
/// @param configuration the index of the latest configuration
public record LogEnd(
        long nextIndex, long term, long nextOffset, long timeNanos, long configuration) {

    /// The end of an empty log.
    public static final LogEnd START = new LogEnd(1, 0, 0, 0, 0);

    /// The end of a log whose last entry is `last`.
    static LogEnd after(RaftEntry last) {
        EntryHeader header = last.header();
        return new LogEnd(
                last.index() + 1,
                header.term(),
                header.nextOffset(),
                header.timeNanos(),
                header.kind() == EntryKind.CONFIGURATION ? last.index() : header.configuration());
    }

    /// The end of `log`.
    static LogEnd of(SegmentedLog log) {
        OffsetRange indexes = log.offsets();
        if (!indexes.isEmpty()) {
            long last = indexes.next() - 1;
            return after(RaftEntry.decode(last, log.read(last).value()));
        }
        if (indexes.next() != START.nextIndex()) {
            throw new CorruptLogException(
                    "the log is empty but begins at entry %s: the number of earlier records is lost"
                            .formatted(indexes.next()));
        }
        return START;
    }

    /// The entry that `added` becomes at this end.
    RaftEntry next(NewEntry added, Function<Bytes, Measure> measure) {
        if (added.index() != nextIndex) {
            throw new IllegalStateException(
                    "entry %s was to be appended where %s belongs"
                            .formatted(added.index(), nextIndex));
        }
        ByteBuffer payload = added.payload().duplicate();
        int length = payload.remaining();
        byte[] value = new byte[EntryHeader.BYTES + length];
        payload.get(value, EntryHeader.BYTES, length);
        Bytes command = Bytes.wrap(value, EntryHeader.BYTES, length);
        Measure adds =
                RaftEntry.isCommand(added.kind(), command)
                        ? measure.apply(command)
                        : Measure.NOTHING;
        EntryHeader header =
                new EntryHeader(
                        added.kind(),
                        adds.records(),
                        added.term(),
                        nextOffset,
                        // The clocks of two leaders differ, but times never go back.
                        Math.max(timeNanos, adds.records() == 0 ? 0 : adds.timeNanos()),
                        configuration);
        header.encode(value); // only `measure` has seen the array as Bytes so far
        return new RaftEntry(added.index(), header, Bytes.wrap(value));
    }
}
