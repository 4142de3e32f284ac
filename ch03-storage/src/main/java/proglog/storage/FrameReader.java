package proglog.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Optional;

/// Reads the frames of a store in order, and verifies each. Not thread-safe.
///
/// The reader loads many frames at once from an unmapped file, and one frame at a time from a
/// mapped file. Frames share the array that they were read into, which the reader never overwrites.
public final class FrameReader {

    private static final byte[] NOTHING = {};

    private final Store store;
    private final Checksum checksum;
    private long position;
    private byte[] chunk = NOTHING;
    private long chunkPosition; // the file position that the chunk's index 0 stands for
    private long chunkEnd; // the file position after the loaded bytes
    private Optional<LentMemory> lent = Optional.empty();
    private long expected; // size of the next frame: known, or a guess from the last one

    public FrameReader(Store store, long position) {
        this(store, position, 0);
    }

    /// Creates a reader whose first frame should have `expected` bytes.
    FrameReader(Store store, long position, long expected) {
        this.store = store;
        this.checksum = new Checksum(store.header().logId());
        this.position = position;
        this.expected = expected;
    }

    /// Loads frames into `memory` instead of new arrays.
    void readInto(LentMemory memory) {
        lent = Optional.of(memory);
    }

    /// Frees the memory until the next read.
    void release() {
        chunk = NOTHING;
        chunkEnd = 0;
    }

    /// Where the next frame begins.
    public long position() {
        return position;
    }

    /// Reads the next frame. It must end at or before `limit`, and its first record must have this
    /// `offset`.
    public Frame next(long limit, long offset) throws IOException, DamagedFrameException {
        if (limit - position < Frame.OVERHEAD_BYTES) {
            throw new DamagedFrameException(
                    position, "a frame", (limit - position) + " bytes before the end");
        }
        int start = load(Frame.OVERHEAD_BYTES, limit); // the next load may replace the chunk
        int length = Frame.length(chunk, start);
        long end = position + Frame.HEADER_BYTES + length;
        if (length < Frame.OVERHEAD_BYTES - Frame.HEADER_BYTES || end > limit) {
            throw new DamagedFrameException(
                    position,
                    "a length from %s to %s"
                            .formatted(
                                    Frame.OVERHEAD_BYTES - Frame.HEADER_BYTES,
                                    limit - position - Frame.HEADER_BYTES),
                    String.valueOf(length));
        }
        int at = load((int) (end - position), limit);
        requireIntact(at, offset);
        Frame frame = new Frame(chunk, at, position);
        position = end;
        return frame;
    }

    private void requireIntact(int at, long offset) throws DamagedFrameException {
        int computed = checksum.of(chunk, at);
        int stored = Frame.storedChecksum(chunk, at);
        if (computed != stored) {
            throw new DamagedFrameException(
                    position,
                    String.format(Locale.ROOT, "checksum 0x%08x", computed),
                    String.format(Locale.ROOT, "0x%08x", stored));
        }
        long first = Frame.firstOffset(chunk, at);
        if (first != offset) {
            throw new DamagedFrameException(position, "offset " + offset, "offset " + first);
        }
    }

    /// Loads at least `count` bytes from the current position, and returns where in the chunk they
    /// begin.
    private int load(int count, long limit) throws IOException {
        if (position < chunkPosition || position + count > chunkEnd) {
            int minimum = lent.isPresent() ? lent.get().readAheadBytes() : store.readAheadBytes();
            long ahead = minimum == 0 ? 0 : Math.max(minimum, expected);
            if (minimum > 0 && count > minimum / 4) {
                // A part of the next frame would be read twice.
                ahead = count + (long) Frame.OVERHEAD_BYTES;
            }
            loadUpTo(position + Math.max(count, Math.min(ahead, limit - position)));
        }
        expected = count;
        return (int) (position - chunkPosition);
    }

    private void loadUpTo(long end) throws IOException {
        if (lent.isPresent()) {
            ByteBuffer loaded = lent.get().read(store, position, end);
            chunk = loaded.array();
            chunkPosition = position - loaded.arrayOffset();
        } else {
            chunk = store.read(position, end);
            chunkPosition = position;
        }
        chunkEnd = end;
    }
}
