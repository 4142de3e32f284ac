package proglog.topics.partition;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.consensus.RaftLogReader;
import proglog.storage.SealedStore;
import proglog.topics.partition.CompactedBlock.Survivor;

/// The compacted prefix of a log: [CompactedBlock]s in a [SealedStore]. Immutable, but reads fail
/// once the engine has replaced the store.
///
/// The part's last record is always kept, and so is a marker at its last offset. So something
/// follows every gap, and a consumer of either protocol can reach its end of the log. The store's
/// summary holds a sparse index:
///
/// ```text
///   | version: 1 | records: 8 | oldest tombstone's time: 8 | (offset: 8, time: 8, file position: 8) ... |
/// ```
///
/// @param count the number of records in the part
/// @param tombstoneMillis the time at which a cleaning first saw the oldest removable tombstone
public record CompactedPart(
        SealedStore store, long count, long tombstoneMillis, List<BlockStart> index) {

    private static final byte VERSION = 1;

    /// The first record of a block, and the block's file position.
    record BlockStart(long offset, long nanos, long position) {
        Instant time() {
            return Instant.ofEpochSecond(0, nanos);
        }
    }

    public static CompactedPart of(SealedStore store) throws IOException {
        ByteBuffer summary = store.read(store.summaryPosition()).asByteBuffer();
        if (summary.get() != VERSION) {
            throw new IOException(
                    "a later version of Proglog has compacted this partition: upgrade this node");
        }
        long count = summary.getLong();
        long tombstoneMillis = summary.getLong();
        List<BlockStart> index = new ArrayList<>();
        while (summary.hasRemaining()) {
            index.add(new BlockStart(summary.getLong(), summary.getLong(), summary.getLong()));
        }
        return new CompactedPart(store, count, tombstoneMillis, List.copyOf(index));
    }

    public OffsetRange offsets() {
        return store.offsets();
    }

    /// Reads the records from `offset` on.
    Scan from(long offset) {
        return new Scan(positionBefore(block -> block.offset() > offset), offset);
    }

    /// The offset of the first record whose append time satisfies `wanted`. The predicate must also
    /// hold for all later records.
    public long offsetOf(Predicate<Instant> wanted) throws IOException {
        Scan scan = new Scan(positionBefore(block -> wanted.test(block.time())), 0);
        while (scan.hasNext()) {
            LogRecord record = scan.next().record();
            if (wanted.test(record.appendedAt())) {
                return record.offset();
            }
        }
        return offsets().next();
    }

    /// The approximate size in bytes of the records below `offset`.
    long bytesBefore(long offset) {
        return positionBefore(block -> block.offset() > offset);
    }

    /// An offset below which the records take nearly `bytes`, but no more.
    long offsetAfter(long bytes) throws IOException {
        Scan scan = new Scan(positionBefore(block -> block.position() > bytes), 0);
        return bytes < store.size() && scan.hasNext()
                ? scan.next().record().offset()
                : offsets().next();
    }

    // Returns the file position of the last indexed block that is not too late. If there is no such
    // block, returns the file position of the first block.
    private long positionBefore(Predicate<BlockStart> isTooLate) {
        int low = 0;
        for (int high = index.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (isTooLate.test(index.get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low == 0 ? SealedStore.START : index.get(low - 1).position();
    }

    /// Reads records in order, and holds one block in memory at a time. Not thread-safe.
    final class Scan {

        private final long first;
        private final Deque<Survivor> decoded = new ArrayDeque<>();
        private long position;

        private Scan(long position, long first) {
            this.position = position;
            this.first = first;
        }

        boolean isOf(SealedStore other) {
            return store.equals(other);
        }

        boolean hasNext() throws IOException {
            while (decoded.isEmpty() && position < store.summaryPosition()) {
                Bytes block = store.read(position);
                decoded.addAll(CompactedBlock.decode(block));
                decoded.removeIf(survivor -> survivor.record().offset() < first);
                position += SealedStore.OVERHEAD + block.length();
            }
            return !decoded.isEmpty();
        }

        /// The record that [#hasNext] has found.
        Survivor next() {
            return decoded.remove();
        }
    }

    /// Writes a compacted part, without the markers and the expired tombstones that no consumer
    /// needs to reach its end. Not thread-safe.
    static final class Writer {

        // When the index reaches this size, the writer drops every second entry.
        private static final int MAX_INDEXED = 32_768;

        private final SealedStore.Writer file;
        private final OffsetRange offsets;
        private final long expiredMillis;
        private List<BlockStart> index = new ArrayList<>();
        private CompactedBlock block = new CompactedBlock();
        private long blocks;
        private long stride = 1;
        private long count;
        private long tombstoneMillis = Survivor.NO_TOMBSTONE;
        private long lastTombstoneMillis = Survivor.NO_TOMBSTONE; // counts once a record follows
        private @Nullable Survivor expired; // the last record, which a later one makes needless

        /// @param expiredMillis tombstones that a cleaning has seen before this time have expired
        Writer(SealedStore.Writer file, OffsetRange offsets, long expiredMillis) {
            this.file = file;
            this.offsets = offsets;
            this.expiredMillis = expiredMillis;
        }

        void add(Survivor survivor) throws IOException {
            if (MarkerRecord.is(survivor.record())) {
                if (survivor.record().offset() == offsets.next() - 1) {
                    keepExpired();
                    write(survivor);
                }
                return;
            }
            tombstoneMillis = Math.min(tombstoneMillis, lastTombstoneMillis);
            boolean hasExpired = survivor.tombstoneMillis() < expiredMillis;
            expired = hasExpired ? survivor : null;
            lastTombstoneMillis = hasExpired ? Survivor.NO_TOMBSTONE : survivor.tombstoneMillis();
            if (!hasExpired) {
                write(survivor);
            }
        }

        private void keepExpired() throws IOException {
            if (expired != null) {
                write(expired);
                expired = null;
            }
        }

        private void write(Survivor survivor) throws IOException {
            count++;
            block.add(survivor);
            if (block.isFull()) {
                endBlock();
            }
        }

        private void endBlock() throws IOException {
            long position = file.append(block.encode());
            if (blocks++ % stride == 0) {
                index.add(
                        new BlockStart(
                                block.first().offset(),
                                RaftLogReader.nanos(block.first().appendedAt()),
                                position));
            }
            if (index.size() == MAX_INDEXED) {
                index =
                        new ArrayList<>(
                                IntStream.range(0, MAX_INDEXED / 2)
                                        .mapToObj(i -> index.get(2 * i))
                                        .toList());
                stride *= 2;
            }
            block = new CompactedBlock();
        }

        /// Completes and syncs the file, and returns the number of its records.
        long finish() throws IOException {
            keepExpired();
            if (!block.isEmpty()) {
                endBlock();
            }
            ByteBuffer summary = ByteBuffer.allocate(1 + (2 + 3 * index.size()) * Long.BYTES);
            summary.put(VERSION).putLong(count).putLong(tombstoneMillis);
            index.forEach(start ->
                    summary.putLong(start.offset())
                            .putLong(start.nanos())
                            .putLong(start.position()));
            file.seal(offsets, Bytes.wrap(summary.array()));
            return count;
        }
    }
}
