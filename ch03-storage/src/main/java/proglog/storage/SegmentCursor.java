package proglog.storage;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import proglog.Bytes;
import proglog.HighWaterMark;
import proglog.LogCursor;
import proglog.LogRecord;

/// Reads the records of a log in order. It keeps the last frame, so most records need no read of a
/// file. Not thread-safe.
final class SegmentCursor implements LogCursor {

    private static final Frame NONE = new Frame(new byte[Frame.OVERHEAD_BYTES], 0, 0);

    private final Segments segments;
    private final HighWaterMark mark;
    private final Optional<LentMemory> memory;
    private long offset; // of the next record
    private Frame frame = NONE;
    private Instant time = Instant.EPOCH; // of the frame
    private int record; // where the next record begins in the frame
    private long frameEnd; // the offset after the frame's last record
    private Segment segment;
    private FrameReader reader;
    private boolean positioned;

    SegmentCursor(Segments segments, HighWaterMark mark, long offset, Optional<LentMemory> memory) {
        this.segments = segments;
        this.mark = mark;
        this.memory = memory;
        this.offset = offset;
        this.segment = segments.active();
        this.reader = new FrameReader(segment.store(), 0);
    }

    @Override
    public LogRecord next() throws InterruptedException {
        if (offset >= frameEnd || mark.isClosed()) { // if it is closed, awaitReadable fails
            if (offset >= mark.next()) {
                frame = NONE; // a cursor may wait for days: free its memory
                reader.release();
            }
            mark.awaitReadable(offset);
            segments.read(offset, this::load);
        }
        Bytes value = frame.value(record);
        record += Frame.RECORD_OVERHEAD_BYTES + value.length();
        return new LogRecord(offset++, time, value);
    }

    /// Reads the frame with the next record from the segment `holder`.
    private Frame load(Segment holder) throws IOException {
        if (!positioned || holder != segment) {
            Index.Entry entry = holder.entryFor(offset);
            segment = holder;
            reader = new FrameReader(holder.store(), entry.position());
            memory.ifPresent(LentMemory::closeFile);
            memory.ifPresent(reader::readInto);
            frameEnd = holder.base() + entry.relativeOffset();
            positioned = true;
        }
        try {
            do {
                frame = reader.next(segment.readable(), frameEnd);
                frameEnd = frame.nextOffset();
            } while (offset >= frameEnd); // skip sync markers
        } catch (DamagedFrameException e) {
            throw segment.corrupt(e);
        }
        record = frame.find(offset);
        time = frame.time();
        return frame;
    }

    @Override
    public boolean isReady() {
        return offset < frameEnd || mark.isClosed() || mark.next() > offset;
    }

    @Override
    public void close() {
        memory.ifPresent(LentMemory::closeFile);
    }
}
