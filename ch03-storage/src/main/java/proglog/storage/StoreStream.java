package proglog.storage;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;
import proglog.CorruptLogException;
import proglog.LogRecord;

/// Reads the batches of a store from a stream, and verifies them. It is for copies of a store, on
/// their way or in an archive. Not thread-safe.
///
/// A copy of a store in use is whole up to the last batch that was synced when the copy began.
/// After it there may be zeros, and frames after the zeros. So the caller reads no further than it
/// needs, and cuts the copy at [#position].
public final class StoreStream {

    /// Above the largest value of a replicated log. A corrupt length takes no more memory.
    private static final int MAX_FRAME_BYTES = 65 * 1024 * 1024;

    private final InputStream in;
    private final long size;
    private final Path name;
    private final StoreHeader header;
    private final Checksum checksum;
    private long position = StoreHeader.BYTES; // of the next frame
    private long offset; // of the next frame

    private StoreStream(InputStream in, long size, Path name, StoreHeader header) {
        this.in = in;
        this.size = size;
        this.name = name;
        this.header = header;
        this.checksum = new Checksum(header.logId());
        this.offset = header.base();
    }

    /// Reads the header of the store `name`, whose `size` bytes come from `in`. The caller closes
    /// `in`. Fails with [CorruptLogException] if the header is corrupt.
    public static StoreStream open(InputStream in, long size, Path name) throws IOException {
        if (size < StoreHeader.BYTES) {
            throw new CorruptLogException(name + ", " + new Damage(0, "a header", size + " bytes"));
        }
        byte[] header = new byte[StoreHeader.BYTES];
        read(in, header, 0);
        return new StoreStream(in, size, name, StoreHeader.decode(header, name));
    }

    /// Equal for the stores of one log, unless the log was reset between them.
    public String origin() {
        return String.format(Locale.ROOT, "log 0x%016x, epoch %s", header.logId(), header.epoch());
    }

    /// The offset of the next record.
    public long nextOffset() {
        return offset;
    }

    /// The number of bytes that were read.
    public long position() {
        return position;
    }

    /// Reads the next batch, which may be empty, and passes its records to `reader`. Fails with
    /// [CorruptLogException] if it is corrupt or not complete.
    public void readBatch(Consumer<LogRecord> reader) throws IOException {
        Frame frame;
        do {
            frame = nextFrame();
            for (int record = frame.firstRecord(); offset < frame.nextOffset(); offset++) {
                reader.accept(frame.record(record, offset));
                record = frame.after(record);
            }
            position = frame.end();
        } while (frame.hasMore());
    }

    private Frame nextFrame() throws IOException {
        long left = size - position;
        if (left < Frame.OVERHEAD_BYTES) {
            throw damaged("a frame", left + " bytes before the end");
        }
        byte[] start = new byte[Frame.OVERHEAD_BYTES];
        read(in, start, 0);
        long bytes = Frame.HEADER_BYTES + (long) Frame.length(start, 0);
        if (bytes < start.length || bytes > Math.min(left, MAX_FRAME_BYTES)) {
            throw damaged("the length of a frame", String.valueOf(Frame.length(start, 0)));
        }
        byte[] whole = Arrays.copyOf(start, (int) bytes);
        read(in, whole, start.length);
        if (checksum.of(whole, 0) != Frame.storedChecksum(whole, 0)) {
            throw damaged("a frame with a valid checksum", "none");
        }
        Frame frame = new Frame(whole, 0, position);
        if (frame.firstOffset() != offset || !frame.isFilled()) {
            throw damaged("the records from offset " + offset + " on", "others");
        }
        return frame;
    }

    private static void read(InputStream in, byte[] target, int from) throws IOException {
        if (in.readNBytes(target, from, target.length - from) < target.length - from) {
            throw new EOFException("a store is shorter than its declared size");
        }
    }

    private CorruptLogException damaged(String expected, String found) {
        return new CorruptLogException(name + ", " + new Damage(position, expected, found));
    }
}
