package proglog.storage;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.Producers;

/// Reads a store from the beginning and rebuilds its index. Not thread-safe.
///
/// A sealed segment was synced before the next one began, so any invalid frame in it means
/// corruption. The last segment may end with a torn write: half a batch, zeros, or only the later
/// ones of several pages. A torn write was never acknowledged, and is removed. [TornWriteCheck]
/// distinguishes a torn write from corruption.
final class Recovery {

    private static final Logger logger = LoggerFactory.getLogger(Recovery.class);

    private final Store store;
    private final Index index;
    private final Producers producers;
    private final FrameReader reader;
    private long offset; // of the next frame
    private long batchFirst; // of the batch the next frame belongs to
    private long complete; // the end of the last complete batch
    private long completeNext; // the offset after it
    private boolean endsWithMark = true; // with a sync marker; an empty store needs none

    private Recovery(Store store, Index index, Producers producers) {
        this.store = store;
        this.index = index;
        this.producers = producers;
        this.reader = new FrameReader(store, StoreHeader.BYTES);
        this.offset = store.header().base();
        this.batchFirst = offset;
        this.complete = StoreHeader.BYTES;
        this.completeNext = offset;
    }

    /// Opens the last segment: removes a torn write, rebuilds the index, and adds the batches to
    /// `producers`.
    static Segment openLast(Disk disk, SegmentFiles files, int maxIndexBytes, Producers producers)
            throws IOException {
        Store store = Store.open(disk, files);
        try {
            Index index = Index.create(disk, files.index(), maxIndexBytes, mostFrames(store));
            return openLast(disk, files, store, index, producers);
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private static Segment openLast(
            Disk disk, SegmentFiles files, Store store, Index index, Producers producers)
            throws IOException {
        try {
            boolean isBlank = store.size() == StoreHeader.BYTES; // synced before it got its name
            Recovery recovery = new Recovery(store, index, producers);
            recovery.walkToDamage();
            recovery.removeTornWrite();
            return Segment.active(
                    disk,
                    files,
                    isBlank ? store : store.repaired(recovery.synced(), files),
                    index,
                    recovery.completeNext,
                    recovery.endsWithMark);
        } catch (IOException | RuntimeException e) {
            index.close();
            throw e;
        }
    }

    /// Rebuilds the index of a sealed segment.
    static Index rebuildIndex(Disk disk, SegmentFiles files, Store store) throws IOException {
        Index index = Index.create(disk, files.index(), 0, mostFrames(store));
        try {
            Recovery recovery = new Recovery(store, index, new Producers());
            recovery.walk();
            index.flush();
            index.seal(IndexFooter.of(index, store, recovery.completeNext));
            return index;
        } catch (DamagedFrameException e) {
            index.close();
            throw new CorruptLogException(store.path() + ", " + e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            index.close();
            throw e;
        }
    }

    private static int mostFrames(Store store) {
        long frames = (store.size() - StoreHeader.BYTES) / Frame.OVERHEAD_BYTES;
        return (int) Math.min(Integer.MAX_VALUE / Index.ENTRY_BYTES, frames);
    }

    private void walkToDamage() throws IOException {
        try {
            walk();
        } catch (DamagedFrameException e) {
            TornWriteCheck.requireNeverSynced(store, e, offset);
        }
    }

    private void walk() throws IOException, DamagedFrameException {
        while (reader.position() < store.size()) {
            Frame frame = reader.next(store.size(), offset);
            if (frame.count() > 0) {
                index.append((int) (frame.firstOffset() - store.header().base()), frame.position());
            }
            offset = frame.nextOffset();
            if (!frame.hasMore()) {
                producers.remember(frame.sequence(), new OffsetRange(batchFirst, offset));
                index.publish();
                batchFirst = offset;
                complete = frame.end();
                completeNext = offset;
                endsWithMark = frame.count() == 0;
            }
        }
    }

    /// The position up to which the store was synced, according to its last frame.
    private long synced() throws IOException {
        if (index.last().isEmpty()) {
            return StoreHeader.BYTES;
        }
        long last = index.last().get().position();
        return Frame.synced(store.read(last, last + Frame.OVERHEAD_BYTES), 0);
    }

    private void removeTornWrite() throws IOException {
        index.discard();
        if (complete < store.size()) {
            if (!store.isBlankFrom(complete)) { // else it was reserved for later appends
                logger.warn(
                        "{}: removed a torn write of {} bytes at position {}, after offset {}",
                        store.path(),
                        store.size() - complete,
                        complete,
                        completeNext - 1);
            }
            store.truncate(complete);
        }
    }
}
