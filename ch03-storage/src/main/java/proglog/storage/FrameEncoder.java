package proglog.storage;

import java.io.IOException;
import java.util.Optional;
import proglog.Batch;
import proglog.Bytes;
import proglog.ProducerSequence;

/// Encodes the records of a group of appends into frames and writes them to a segment. Not
/// thread-safe.
///
/// The encoder borrows its buffers, so it allocates nothing per record. Batches without a
/// [ProducerSequence] share frames: they are written, synced and acknowledged together.
final class FrameEncoder {

    private static final byte[] NO_BUFFER = {};
    private static final int CLOSED = -1;

    private final Checksum checksum;
    private Segment segment;
    private long timeMillis;
    private long synced;
    private Optional<WriteBuffers> borrowed = Optional.empty(); // until a group is finished
    private byte[] buffer = NO_BUFFER;
    private int end; // of the frames in the buffer
    private int frame = CLOSED; // where the open frame begins in the buffer
    private int count; // records in the open frame
    private long position; // in the file, of the buffer's first byte
    private long next; // offset of the next record
    private ProducerSequence sequence = ProducerSequence.NONE; // of the open frame

    FrameEncoder(Segment segment) {
        this.segment = segment;
        this.checksum = new Checksum(segment.store().header().logId());
    }

    /// Begins a group at the end of the segment. All its records get this append time.
    void begin(Segment segment, long timeMillis) {
        this.segment = segment;
        this.timeMillis = timeMillis;
        this.synced = segment.store().synced();
        this.position = segment.store().size();
        this.next = segment.next();
        this.buffer = buffers().array(0);
        this.end = 0;
        this.frame = CLOSED;
    }

    /// The number of bytes of the group that are not in the file yet.
    int pendingBytes() {
        return end;
    }

    /// The offset the next record will get.
    long next() {
        return next;
    }

    /// The maximum number of frames that a batch of `records` with `valueBytes` in total can need.
    static int mostFrames(int records, long valueBytes) {
        long bytes = valueBytes + (long) records * Frame.RECORD_OVERHEAD_BYTES;
        return (int)
                Math.min(
                        Integer.MAX_VALUE,
                        1 + 2 * (bytes / (Frame.TARGET_BYTES - Frame.OVERHEAD_BYTES)));
    }

    /// Adds the records of `batch` to the group.
    void add(Batch batch) throws IOException {
        if (isOpen() && !(sequence.isNone() && batch.sequence().isNone())) {
            closeFrame(0);
        }
        int left = batch.size();
        for (Bytes value : batch.values()) {
            if (isOpen() && value.length() >= Frame.TARGET_BYTES) {
                closeFrame(left); // a small record does not share its frame with a large one
            }
            if (!isOpen()) {
                openFrame(batch.sequence());
            }
            put(value);
            left--;
            if (end - frame >= Frame.TARGET_BYTES) {
                closeFrame(left);
            }
        }
    }

    /// Writes the rest of the group.
    void finish() throws IOException {
        if (isOpen()) {
            closeFrame(0);
        }
        write(end);
        buffers().release();
        borrowed = Optional.empty();
        buffer = NO_BUFFER;
    }

    /// Writes a frame without records at the end of the segment, which must be synced.
    void writeSyncMarker(Segment segment, long nowMillis) throws IOException {
        begin(segment, nowMillis);
        openFrame(ProducerSequence.NONE);
        finish();
    }

    private boolean isOpen() {
        return frame != CLOSED;
    }

    private void openFrame(ProducerSequence of) throws IOException {
        reserve(Frame.OVERHEAD_BYTES);
        frame = end;
        end += Frame.OVERHEAD_BYTES;
        count = 0;
        sequence = of;
    }

    private void put(Bytes value) throws IOException {
        reserve(Frame.RECORD_OVERHEAD_BYTES + value.length());
        Frame.INT.set(buffer, end, value.length());
        value.copyTo(buffer, end + Frame.RECORD_OVERHEAD_BYTES);
        end += Frame.RECORD_OVERHEAD_BYTES + value.length();
        count++;
        next++;
    }

    private void closeFrame(int more) throws IOException {
        long first = next - count;
        Frame.INT.set(buffer, frame, end - frame - Frame.HEADER_BYTES);
        Frame.LONG.set(buffer, frame + Frame.FIRST_OFFSET_AT, first);
        Frame.LONG.set(buffer, frame + Frame.TIME_AT, timeMillis);
        Frame.LONG.set(buffer, frame + Frame.SYNCED_AT, synced);
        Frame.INT.set(buffer, frame + Frame.COUNT_AT, count);
        Frame.INT.set(buffer, frame + Frame.MORE_AT, more);
        Frame.LONG.set(buffer, frame + Frame.PRODUCER_AT, sequence.producer());
        Frame.LONG.set(buffer, frame + Frame.SEQUENCE_AT, sequence.sequence());
        Frame.INT.set(buffer, frame + Frame.CHECKSUM_AT, checksum.of(buffer, frame));
        if (count > 0) {
            segment.index().append((int) (first - segment.base()), position + frame);
        }
        frame = CLOSED;
    }

    /// Makes room for `bytes` more: writes the closed frames and moves the open one to the front.
    private void reserve(int bytes) throws IOException {
        if (buffer.length - end >= bytes) {
            return;
        }
        int open = isOpen() ? end - frame : 0;
        write(end - open);
        byte[] from = buffer;
        buffer = open + bytes <= from.length ? from : buffers().array(open + bytes);
        System.arraycopy(from, isOpen() ? frame : 0, buffer, 0, open);
        frame = isOpen() ? 0 : CLOSED;
        end = open;
    }

    private WriteBuffers buffers() {
        if (borrowed.isEmpty()) {
            borrowed = Optional.of(WriteBuffers.borrow());
        }
        return borrowed.get();
    }

    private void write(int bytes) throws IOException {
        buffers().write(buffer, bytes, segment.store());
        position += bytes;
        end -= bytes;
    }
}
