package proglog.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import proglog.LogUnavailableException;
import proglog.OffsetRange;

/// The end of a sealed segment, from one of its frames on. A copy of it can replace the first
/// segment of a log. Immutable.
///
/// The copy is complete before it gets its name, and the old segment is deleted afterwards. After a
/// crash between these steps, [LogLoader] deletes the old segment.
record SegmentTail(Segment whole, Frame first) {

    /// Begins with the frame that has the record at `offset`.
    static SegmentTail of(Segment whole, long offset) throws IOException {
        return new SegmentTail(whole, whole.frameWith(offset));
    }

    /// Whether `second` is the copy of a tail of `first`.
    static boolean replaces(Segment first, Segment second) {
        return second.base() < first.next()
                && second.next() == first.next()
                && second.store().header().logId() == first.store().header().logId();
    }

    SegmentInfo info() {
        return new SegmentInfo(
                new OffsetRange(first.firstOffset(), whole.next()), whole.readable() - shift());
    }

    // By how many bytes each frame moves towards the beginning of its file.
    private long shift() {
        return first.position() - StoreHeader.BYTES;
    }

    /// Writes the copy as a sealed segment, durably. A failure leaves no file.
    Segment copy(Disk disk) {
        SegmentFiles files = new SegmentFiles(whole.files().directory(), first.firstOffset());
        try {
            try {
                DurableFiles.write(disk, files.temporary(), this::writeTo);
                DurableFiles.rename(disk, files.temporary(), files.store());
                return LogLoader.openSealed(disk, files);
            } catch (IOException | RuntimeException failure) {
                Files.deleteIfExists(files.temporary());
                files.delete(disk);
                throw failure;
            }
        } catch (IOException failure) {
            throw new LogUnavailableException(
                    "the end of %s could not be copied: %s".formatted(whole, failure), failure);
        }
    }

    private void writeTo(DataFile file) throws IOException {
        StoreHeader old = whole.store().header();
        long offset = first.firstOffset();
        file.write(ByteBuffer.wrap(new StoreHeader(offset, old.logId(), old.epoch()).encode()), 0);
        Checksum checksum = new Checksum(old.logId());
        FrameReader reader = new FrameReader(whole.store(), first.position());
        try {
            while (reader.position() < whole.readable()) {
                Frame frame = reader.next(whole.readable(), offset);
                offset = frame.nextOffset();
                byte[] moved = frame.cutBefore(offset, checksum);
                Frame.LONG.set(
                        moved,
                        Frame.SYNCED_AT,
                        Math.max(StoreHeader.BYTES, frame.synced() - shift()));
                Frame.INT.set(moved, Frame.CHECKSUM_AT, checksum.of(moved, 0));
                file.write(ByteBuffer.wrap(moved), frame.position() - shift());
            }
        } catch (DamagedFrameException damage) {
            throw whole.corrupt(damage);
        }
    }
}
