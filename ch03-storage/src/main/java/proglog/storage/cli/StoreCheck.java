package proglog.storage.cli;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import proglog.OffsetRange;
import proglog.storage.Damage;
import proglog.storage.DamagedFrameException;
import proglog.storage.Frame;
import proglog.storage.FrameReader;
import proglog.storage.SegmentFiles;
import proglog.storage.Store;
import proglog.storage.StoreHeader;
import proglog.storage.TornWriteCheck;

/// Verifies all frames of a store, and continues after corrupt ones. Not thread-safe.
final class StoreCheck {

    private final SegmentFiles files;
    private final Store store;
    private final boolean last; // no segment follows, so the end may be torn
    private final IndexCheck index;
    private final LogVisitor visitor;
    private FrameReader reader;
    private long end; // of the frames; zeros may follow, which are reserved for later ones
    private long offset; // of the next frame
    private long complete = StoreHeader.BYTES; // the end of the last complete batch
    private long completeNext; // the offset after it
    private long records;
    private long frames;
    private long dataFrames;
    private Optional<Instant> firstTime = Optional.empty();
    private Optional<Instant> lastTime = Optional.empty();
    private boolean endKnown = true;

    StoreCheck(
            SegmentFiles files, Store store, boolean last, IndexCheck index, LogVisitor visitor) {
        this.files = files;
        this.store = store;
        this.last = last;
        this.index = index;
        this.visitor = visitor;
        this.reader = new FrameReader(store, StoreHeader.BYTES);
        this.end = store.size();
        this.offset = files.base();
        this.completeNext = offset;
    }

    /// Passes all frames and findings to the visitor.
    SegmentSummary run(boolean sealed) throws IOException {
        boolean more = true;
        while (more && reader.position() < end) {
            more = step();
        }
        if (more && complete < end) {
            incompleteBatch();
        }
        if (endKnown && complete == end) {
            index.end(completeNext);
        }
        return new SegmentSummary(
                files,
                store.header(),
                new OffsetRange(files.base(), completeNext),
                records,
                frames,
                dataFrames,
                end,
                firstTime,
                lastTime,
                index.correct(),
                sealed,
                endKnown);
    }

    /// Reads the next frame or, after a corrupt one, finds the next intact one. Returns false when
    /// there is none.
    private boolean step() throws IOException {
        try {
            intact(next());
            return true;
        } catch (DamagedFrameException e) {
            return damaged(e.damage());
        }
    }

    private Frame next() throws IOException, DamagedFrameException {
        Frame frame = reader.next(store.size(), offset);
        if (!frame.isFilled()) {
            throw new DamagedFrameException(
                    frame.position(), frame.count() + " records in the frame", "others");
        }
        return frame;
    }

    /// Reads the frame at `position` once more, and returns whether it is intact now.
    private boolean isWrittenByNow(long position) throws IOException {
        reader = new FrameReader(store, position);
        try {
            intact(next());
            return true;
        } catch (DamagedFrameException _) {
            return false;
        }
    }

    private void intact(Frame frame) throws IOException {
        if (frame.count() > 0) {
            dataFrames++;
            index.frame(frame);
            firstTime = firstTime.or(() -> Optional.of(frame.time()));
            lastTime = Optional.of(frame.time());
        }
        frames++;
        records += frame.count();
        offset = frame.nextOffset();
        if (!frame.hasMore()) {
            complete = frame.end();
            completeNext = offset;
        }
        visitor.frame(frame);
    }

    private boolean damaged(Damage damage) throws IOException {
        if (last && store.isBlankFrom(damage.position())) {
            end = damage.position();
            return true;
        }
        boolean isTorn = last && TornWriteCheck.witness(store, damage.position(), offset) < 0;
        // A process that has the log open replaces zeros by frames, in order. So after a later
        // frame was found, this one is complete, unless it is corrupt.
        if (last && isWrittenByNow(damage.position())) {
            return true;
        }
        if (isTorn) {
            torn(damage);
            return false;
        }
        long next = TornWriteCheck.next(store, damage.position(), offset);
        if (next < 0) {
            endKnown = false;
            report(damage, "no intact frame follows in this file");
            return false;
        }
        byte[] header = store.read(next, next + Frame.OVERHEAD_BYTES);
        OffsetRange lost = new OffsetRange(offset, Frame.firstOffset(header, 0));
        report(
                damage,
                "%s cannot be read; intact again at position %s"
                        .formatted(lost.isEmpty() ? "a sync marker" : "offsets " + lost, next));
        reader = new FrameReader(store, next);
        offset = lost.next();
        index.skipTo(next);
        return true;
    }

    private void incompleteBatch() {
        Damage damage = new Damage(end, "the rest of the batch at position " + complete, "no more");
        if (last) {
            torn(damage);
        } else {
            endKnown = false;
            report(damage, "the batch was not written to its end");
        }
    }

    private void torn(Damage damage) {
        records -= offset - completeNext;
        visitor.finding(
                new Finding(
                        Finding.Kind.TORN_TAIL,
                        store.path(),
                        damage,
                        "never acknowledged: opening the log removes %s bytes from position %s on"
                                .formatted(end - complete, complete)));
    }

    private void report(Damage damage, String consequence) {
        visitor.finding(new Finding(Finding.Kind.DAMAGE, store.path(), damage, consequence));
    }
}
