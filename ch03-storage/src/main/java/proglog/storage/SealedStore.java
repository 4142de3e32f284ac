package proglog.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.LogRecord;
import proglog.OffsetRange;

/// A store that is written once, and is then read by file position. The broker uses such a store
/// for the records that survive the compaction of a log's segments. Thread-safe.
///
/// Each value has a [Frame] of its own. The last frame has a fixed size, so the store needs no
/// index file, and one rename replaces the whole store:
///
/// ```text
///   | header | values ... | summary | first offset: 8, next offset: 8, file position of the summary: 8 |
/// ```
public final class SealedStore implements Closeable {

    /// The name of the file in a log's directory.
    public static final String NAME = "compacted";

    /// The file position of the first value.
    public static final long START = StoreHeader.BYTES;

    /// The bytes that the store adds to each value.
    public static final int OVERHEAD = Frame.OVERHEAD_BYTES + Frame.RECORD_OVERHEAD_BYTES;

    private static final int TRAILER_BYTES = 3 * Long.BYTES;
    private static final int MAX_FRAME_BYTES = 65 << 20;

    private final Path path;
    private final DataFile file;
    private final long size;
    private final long id;
    private final OffsetRange offsets;
    private final long summary;

    private SealedStore(Path path, DataFile file) throws IOException {
        this.path = path;
        this.file = file;
        this.size = file.size();
        this.id = StoreHeader.read(file, path).logId();
        ByteBuffer trailer = read(size - OVERHEAD - TRAILER_BYTES).asByteBuffer();
        this.offsets = new OffsetRange(trailer.getLong(), trailer.getLong());
        this.summary = trailer.getLong();
    }

    /// Opens the store that a [Writer] has sealed, or fails with [CorruptLogException].
    public static SealedStore open(Path path) throws IOException {
        DataFile file = new LocalDisk().open(path, StandardOpenOption.READ);
        try {
            return new SealedStore(path, file);
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    /// Verifies all `size` bytes of a store that arrives as a stream, and returns the store's
    /// [#offsets].
    public static OffsetRange verify(InputStream in, long size, Path name) throws IOException {
        StoreStream store = StoreStream.open(in, size, name);
        List<LogRecord> last = new ArrayList<>();
        while (store.position() < size) {
            last.clear();
            store.readBatch(last::add);
        }
        if (last.size() != 1 || last.getFirst().value().length() != TRAILER_BYTES) {
            throw new CorruptLogException(name + ", " + new Damage(size, "a trailer", "the end"));
        }
        ByteBuffer trailer = last.getFirst().value().asByteBuffer();
        return new OffsetRange(trailer.getLong(), trailer.getLong());
    }

    /// The range of offsets that the store covers, including the offsets of removed records.
    public OffsetRange offsets() {
        return offsets;
    }

    /// The file position of the summary, which follows the last value.
    public long summaryPosition() {
        return summary;
    }

    /// The size of the file.
    public long size() {
        return size;
    }

    /// The value at the file `position`. Fails with [CorruptLogException] if its checksum is wrong.
    public Bytes read(long position) throws IOException {
        Frame frame = frame(position);
        return frame.value(frame.firstRecord());
    }

    public Frame frame(long position) throws IOException {
        if (position >= START && position + OVERHEAD <= size) {
            byte[] bytes = new byte[Integer.BYTES];
            file.read(bytes, 0, bytes.length, position);
            long length = Frame.HEADER_BYTES + (long) Frame.length(bytes, 0);
            if (length >= OVERHEAD && length <= Math.min(size - position, MAX_FRAME_BYTES)) {
                bytes = new byte[(int) length];
                file.read(bytes, 0, bytes.length, position);
                if (new Checksum(id).of(bytes, 0) == Frame.storedChecksum(bytes, 0)) {
                    return new Frame(bytes, 0, position);
                }
            }
        }
        throw new CorruptLogException(path + ", " + damage(position));
    }

    public static Damage damage(long position) {
        return new Damage(position, "a frame with a valid checksum", "none");
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /// Writes a store. Not thread-safe.
    public static final class Writer implements Closeable {

        // One sync of a large file would stall the appends of all logs on the same disk.
        private static final long SYNC_BYTES = 4 << 20;

        // Stale frames of another store with the same 64 bits would pass this one's checksums.
        private final StoreHeader header = new StoreHeader(0, new SecureRandom().nextLong(), 0);
        private final Checksum checksum = new Checksum(header.logId());
        private final DataFile file;
        private long size = START;
        private long synced;
        private long count;

        private Writer(DataFile file) {
            this.file = file;
        }

        /// Creates the file `path`, which must not exist.
        public static Writer create(Path path) throws IOException {
            return new Writer(
                    new LocalDisk()
                            .open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
        }

        /// Appends `value`, and returns its file position.
        public long append(Bytes value) throws IOException {
            ByteBuffer frame = ByteBuffer.allocate(OVERHEAD + value.length());
            frame.putInt(0, frame.capacity() - Frame.HEADER_BYTES)
                    .putLong(Frame.FIRST_OFFSET_AT, count++)
                    .putLong(Frame.TIME_AT, System.currentTimeMillis())
                    .putInt(Frame.COUNT_AT, 1)
                    .putInt(Frame.OVERHEAD_BYTES, value.length());
            value.copyTo(frame.array(), OVERHEAD);
            long position = size;
            file.write(frame.putInt(Frame.CHECKSUM_AT, checksum.of(frame.array(), 0)), position);
            size += frame.capacity();
            if (size - synced >= SYNC_BYTES) {
                file.force();
                synced = size;
            }
            return position;
        }

        /// Completes the store, and syncs it.
        public void seal(OffsetRange offsets, Bytes summary) throws IOException {
            long position = append(summary);
            var _ =
                    append(
                            Bytes.wrap(
                                    ByteBuffer.allocate(TRAILER_BYTES)
                                            .putLong(offsets.first())
                                            .putLong(offsets.next())
                                            .putLong(position)
                                            .array()));
            file.write(ByteBuffer.wrap(header.encode()), 0);
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
