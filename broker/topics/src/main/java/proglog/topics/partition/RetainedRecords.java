package proglog.topics.partition;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import proglog.CorruptLogException;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.AppliedRecords;
import proglog.consensus.BatchCommand;
import proglog.consensus.Consensus;
import proglog.consensus.ReadableOffsets;
import proglog.storage.SealedStore;
import proglog.storage.SegmentInfo;

/// The records of a replica as readers see them: from the trim offset on, first those of the
/// compacted part and then those of Raft's log. Thread-safe.
///
/// It has no lock. The engine replaces the compacted part before it deletes segments, so a read
/// that fails is retried if the compacted part has changed meanwhile.
final class RetainedRecords implements AppliedRecords {

    private final AppliedRecords stored;
    private final Supplier<Optional<SealedStore>> stores;
    private final LongSupplier trimmed;
    private final LongConsumer onRestored;
    private volatile Optional<CompactedPart> cached = Optional.empty(); // any thread may replace it

    private interface Reading<T> {
        T from(Optional<SealedStore> store) throws IOException, InterruptedException;
    }

    /// @param stores returns the current file of the compacted part
    /// @param onRestored gets the next offset of each snapshot that is restored
    RetainedRecords(
            AppliedRecords stored,
            Supplier<Optional<SealedStore>> stores,
            LongSupplier trimmed,
            LongConsumer onRestored) {
        this.onRestored = onRestored;
        this.stored = stored;
        this.stores = stores;
        this.trimmed = trimmed;
    }

    /// The compacted part in `store`.
    CompactedPart part(SealedStore store) throws IOException {
        Optional<CompactedPart> known = cached;
        if (known.isEmpty() || !known.get().store().equals(store)) {
            known = Optional.of(CompactedPart.of(store));
            cached = known;
        }
        return known.get();
    }

    /// The offset after the compacted part; 0 if there is none.
    long compactedEnd() {
        return end(stores.get());
    }

    private static long end(Optional<SealedStore> store) {
        return store.isPresent() ? store.get().offsets().next() : 0;
    }

    private <T> T retrying(Reading<T> reading) throws InterruptedException {
        while (true) {
            Optional<SealedStore> store = stores.get();
            try {
                return reading.from(store);
            } catch (OffsetOutOfRangeException outside) {
                if (stores.get().equals(store)) {
                    throw outside;
                }
            } catch (IOException failure) {
                if (stores.get().equals(store)) {
                    throw new LogUnavailableException(
                            "the compacted records cannot be read: " + failure, failure);
                }
            }
        }
    }

    private <T> T withoutWaiting(Reading<T> reading) {
        try {
            return retrying(reading);
        } catch (InterruptedException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// As in Kafka, compaction does not move the first offset, so it may be in a gap.
    @Override
    public OffsetRange offsets() {
        OffsetRange inLog = stored.offsets(); // before the compacted part
        Optional<SealedStore> store = stores.get();
        long first =
                Math.max(
                        trimmed.getAsLong(),
                        store.isPresent() ? store.get().offsets().first() : inLog.first());
        return new OffsetRange(Math.min(first, inLog.next()), inLog.next());
    }

    /// In a gap it fails with a range that begins at the next record.
    @Override
    public LogRecord read(long offset) {
        LogRecord found =
                withoutWaiting(store -> {
                    OffsetRange range = offsets();
                    if (!range.contains(offset)) {
                        throw new OffsetOutOfRangeException(offset, range);
                    }
                    return offset < end(store)
                            ? take(scan(store.orElseThrow(), offset))
                            : stored.read(offset);
                });
        if (found.offset() != offset) {
            throw new OffsetOutOfRangeException(
                    offset,
                    new OffsetRange(found.offset(), Math.max(found.offset() + 1, mark().next())));
        }
        return found;
    }

    private CompactedPart.Scan scan(SealedStore store, long offset) throws IOException {
        if (offset < store.offsets().first()) {
            throw new OffsetOutOfRangeException(offset, offsets());
        }
        return part(store).from(offset);
    }

    private static LogRecord take(CompactedPart.Scan scan) throws IOException {
        if (!scan.hasNext()) {
            throw new CorruptLogException("the compacted part lacks its last record");
        }
        return scan.next().record();
    }

    @Override
    public long offsetAt(Instant time) {
        long inLog = stored.offsetAt(time); // before the compacted part
        long found =
                withoutWaiting(store ->
                        store.isPresent() && inLog <= end(store)
                                ? part(store.get()).offsetOf(appended -> !appended.isBefore(time))
                                : inLog);
        OffsetRange range = offsets();
        return Math.clamp(found, range.first(), range.next());
    }

    @Override
    public LogCursor follow(long offset) {
        OffsetRange range = offsets();
        if (offset < range.first()) {
            throw new OffsetOutOfRangeException(offset, range);
        }
        return new GapCursor(offset);
    }

    /// Not thread-safe.
    private final class GapCursor implements LogCursor {

        private final Reading<LogRecord> reading = this::nextWith;
        private long offset;
        private Optional<CompactedPart.Scan> scan = Optional.empty();
        private Optional<LogCursor> inLog = Optional.empty();

        GapCursor(long offset) {
            this.offset = offset;
        }

        @Override
        public LogRecord next() throws InterruptedException {
            LogRecord record = retrying(reading);
            offset = record.offset() + 1;
            return record;
        }

        private LogRecord nextWith(Optional<SealedStore> store)
                throws IOException, InterruptedException {
            if (offset < trimmed.getAsLong()) {
                throw new OffsetOutOfRangeException(offset, offsets());
            }
            if (offset < end(store)) {
                if (scan.isEmpty() || !scan.get().isOf(store.orElseThrow())) {
                    close();
                    scan = Optional.of(scan(store.orElseThrow(), offset));
                }
                return take(scan.get());
            }
            if (inLog.isEmpty()) {
                close();
                inLog = Optional.of(stored.follow(offset));
            }
            try {
                return inLog.get().next();
            } catch (
                    OffsetOutOfRangeException
                            _) { // perhaps only entries without records were deleted
                close();
                inLog = Optional.of(stored.follow(offset));
                return inLog.get().next();
            }
        }

        @Override
        public boolean isReady() {
            return offset < mark().next() || mark().isClosed();
        }

        @Override
        public void close() {
            inLog.ifPresent(LogCursor::close);
            inLog = Optional.empty();
            scan = Optional.empty();
        }
    }

    @Override
    public void attach(Consensus<?> consensus) {
        stored.attach(consensus);
    }

    @Override
    public boolean keepsEveryCommand() {
        return stored.keepsEveryCommand();
    }

    @Override
    public void apply(long index, OffsetRange offsets, BatchCommand batch) {
        stored.apply(index, offsets, batch);
    }

    @Override
    public ReadableOffsets readable() {
        return stored.readable();
    }

    @Override
    public void restored(long nextOffset) {
        stored.restored(nextOffset);
        onRestored.accept(nextOffset);
    }

    @Override
    public void sync() {
        stored.sync();
    }

    @Override
    public List<SegmentInfo> segments() {
        return stored.segments();
    }

    @Override
    public void close() {
        stored.close();
    }
}
