package proglog.storage;

import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.LogRecord;
import proglog.OffsetRange;

/// A store and its index. They hold the records from the base offset up to `next`.
///
/// One thread at a time writes. Any number of threads read the published records.
final class Segment implements Closeable {

    private final Disk disk;
    private final SegmentFiles files;
    private final Store store;
    private final CheckedIndex index;
    private volatile long next; // the offset after the last published record; written by the writer
    private volatile long readable; // the end of the last published frame; written by the writer
    private long markerEnd; // the end of the last sync marker; by the writer only

    private Segment(
            Disk disk,
            SegmentFiles files,
            Store store,
            Index index,
            long next,
            Optional<IndexFooter> footer) {
        this.disk = disk;
        this.files = files;
        this.store = store;
        this.index = new CheckedIndex(disk, files, store, index, footer);
        this.next = next;
        this.readable = store.size();
    }

    /// Creates an empty segment, durably. If that fails, a store without records may remain.
    static Segment create(Disk disk, SegmentFiles files, StoreHeader header, int maxIndexBytes)
            throws IOException {
        Store store = Store.create(disk, files, header);
        try {
            Index index = Index.create(disk, files.index(), maxIndexBytes, 0);
            return active(disk, files, store, index, header.base(), true);
        } catch (IOException e) {
            store.close();
            throw e;
        }
    }

    /// An active segment. `isMarked` says whether it ends with a sync marker.
    static Segment active(
            Disk disk, SegmentFiles files, Store store, Index index, long next, boolean isMarked) {
        Segment segment = new Segment(disk, files, store, index, next, Optional.empty());
        segment.markerEnd = isMarked ? store.size() : 0;
        return segment;
    }

    /// A sealed segment. Its index is checked when it is first used.
    static Segment sealed(Disk disk, SegmentFiles files, Store store, IndexFooter footer)
            throws IOException {
        Index index = Index.openSealed(disk, files.index(), footer.entries());
        store.seal(footer.entries());
        return new Segment(disk, files, store, index, footer.nextOffset(), Optional.of(footer));
    }

    /// Whether the store or the index has no room for a batch of up to `frames` frames, after
    /// `pendingBytes` that are not written yet.
    boolean isFull(long maxStoreBytes, long pendingBytes, int frames) {
        return store.size() + pendingBytes >= maxStoreBytes || index.own().room() < frames;
    }

    /// Lets readers see everything written so far. The next record will have the offset `next`.
    void publish(long next) {
        index.own().publish();
        this.readable = store.size();
        this.next = next;
    }

    /// Deletes everything that was written but not published, durably.
    ///
    /// Truncates the file even if the store's size has not changed: a failed write may have left
    /// complete frames in it.
    void discard() throws IOException {
        index.own().discard();
        store.truncate(readable);
        store.force();
    }

    /// Publishes a sync marker that was written last.
    void publishSyncMarker() {
        readable = store.size();
        markerEnd = readable;
    }

    /// Whether the store ends with a sync marker.
    boolean endsWithSyncMarker() {
        return markerEnd == store.size();
    }

    /// Completes the index and syncs it. The next segment must exist.
    void seal() throws IOException {
        Index sealed = index.own();
        store.seal(sealed.size());
        sealed.flush();
        sealed.seal(IndexFooter.of(sealed, store, next));
    }

    /// Reads the record at `offset`, which must be in this segment.
    LogRecord read(long offset) throws IOException {
        Frame frame = frameWith(offset);
        return frame.record(frame.find(offset), offset);
    }

    /// The first bytes of the value at `offset`, at most `count`. If the value is alone in its
    /// frame, only these bytes are read, and no checksum is computed.
    Bytes readStart(long offset, int count) throws IOException {
        Index.Entry entry = entryFor(offset);
        int front = Frame.OVERHEAD_BYTES + Frame.RECORD_OVERHEAD_BYTES;
        long end = Math.min(readable, entry.position() + front + count);
        if (base() + entry.relativeOffset() == offset && end - entry.position() >= front) {
            byte[] bytes = store.read(entry.position(), end);
            Frame frame = new Frame(bytes, 0, entry.position());
            int length = (int) Frame.INT.get(bytes, Frame.OVERHEAD_BYTES);
            if (frame.firstOffset() == offset && frame.count() == 1 && length >= 0) {
                return Bytes.wrap(bytes, front, Math.min(length, bytes.length - front));
            }
        }
        Bytes value = read(offset).value();
        return value.slice(0, Math.min(count, value.length()));
    }

    /// Reads the frame that holds the record at `offset`.
    Frame frameWith(long offset) throws IOException {
        Index positions = index.trusted();
        int number = positions.floor(offset - base());
        Index.Entry entry = positions.entry(number);
        boolean isLast = number + 1 == positions.size();
        long limit = isLast ? readable : positions.entry(number + 1).position();
        long expected =
                isLast ? 0 : limit - entry.position(); // more frames may have followed the last
        try {
            return new FrameReader(store, entry.position(), expected)
                    .next(limit, base() + entry.relativeOffset());
        } catch (DamagedFrameException e) {
            throw corrupt(e);
        }
    }

    /// The index entry of the frame that holds the record at `offset`.
    Index.Entry entryFor(long offset) throws IOException {
        Index positions = index.trusted();
        return positions.entry(positions.floor(offset - base()));
    }

    /// The offset of the first record appended at `time` or later, or `next` when there is none.
    long offsetAt(Instant time) throws IOException {
        Index positions = index.trusted();
        int low = 0;
        int high = positions.size();
        long found = base();
        while (low < high) {
            int middle = (low + high) >>> 1;
            Frame frame = frameWith(base() + positions.entry(middle).relativeOffset());
            if (frame.time().isBefore(time)) {
                low = middle + 1;
                found = frame.nextOffset();
            } else {
                high = middle;
            }
        }
        return found;
    }

    /// When the first record was appended; empty when there is none.
    Optional<Instant> firstTime() throws IOException {
        return isEmpty() ? Optional.empty() : Optional.of(frameWith(base()).time());
    }

    /// When the last record was appended; empty when there is none.
    Optional<Instant> lastTime() throws IOException {
        return isEmpty() ? Optional.empty() : Optional.of(frameWith(next - 1).time());
    }

    CorruptLogException corrupt(DamagedFrameException damage) {
        return new CorruptLogException(store.path() + ", " + damage.getMessage(), damage);
    }

    /// The offset of the first record.
    long base() {
        return files.base();
    }

    long next() {
        return next;
    }

    /// The end of the last published frame.
    long readable() {
        return readable;
    }

    SegmentInfo info() {
        return new SegmentInfo(new OffsetRange(base(), next), readable);
    }

    boolean isEmpty() {
        return next == base();
    }

    SegmentFiles files() {
        return files;
    }

    Store store() {
        return store;
    }

    Index index() {
        return index.own();
    }

    /// Closes and deletes both files. Threads that still read them get an exception.
    void remove() throws IOException {
        close();
        files.delete(disk);
    }

    @Override
    public void close() throws IOException {
        try (store) {
            index.close();
        }
    }

    @Override
    public String toString() {
        return files.store().getFileName() + " [" + base() + ", " + next + ")";
    }
}
