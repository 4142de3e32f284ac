package proglog.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CorruptLogException;

/// Rolls to a new segment when the active one is full, and enforces retention. One thread at a time
/// makes changes, but any thread may check whether segments have expired.
final class Roller {

    private static final Logger logger = LoggerFactory.getLogger(Roller.class);

    private final Disk disk;
    private final Path directory;
    private final SegmentedLogConfig config;
    private final Segments segments;
    private final RetentionClock clock;
    private final StorageListener listener;
    private Optional<SegmentFiles> unfinished = Optional.empty(); // files of a failed roll

    Roller(
            Disk disk,
            Path directory,
            SegmentedLogConfig config,
            Segments segments,
            RetentionClock clock,
            StorageListener listener) {
        this.disk = disk;
        this.directory = directory;
        this.config = config;
        this.segments = segments;
        this.clock = clock;
        this.listener = listener;
    }

    /// Creates and returns the segment that follows `full`. The segment `full` must be synced.
    ///
    /// The new segment exists before the old one is sealed. So a sealed index proves that another
    /// segment follows, and a missing last segment is noticed.
    Segment roll(Segment full) throws IOException {
        StoreHeader old = full.store().header();
        SegmentFiles files = new SegmentFiles(directory, full.next());
        unfinished = Optional.of(files);
        Segment next =
                Segment.create(
                        disk,
                        files,
                        new StoreHeader(full.next(), old.logId(), old.epoch()),
                        config.maxIndexBytes());
        unfinished = Optional.empty();
        segments.add(next);
        try {
            full.seal();
        } catch (IOException e) {
            logger.warn(
                    "index {} could not be sealed: it is rebuilt at the next start",
                    full.files().index(),
                    e);
        }
        listener.rolled(full.info());
        forgetOld();
        return next;
    }

    /// Deletes the files of a roll that failed. The old segment can still grow, beyond the offset
    /// where the new one was to begin.
    void deleteUnfinished() throws IOException {
        if (unfinished.isPresent()) {
            unfinished.get().delete(disk);
            unfinished = Optional.empty();
        }
    }

    /// Removes the oldest segments while they are too old, or the others reach the size limit.
    void forgetOld() {
        try {
            segments.finishDeletions();
            while (segments.all().size() > 1 && mayDelete(segments.all().getFirst())) {
                Segment oldest = segments.all().getFirst();
                logger.info("retention deletes {}", oldest);
                segments.removeFirst();
                listener.dropped(oldest.info());
            }
        } catch (IOException | CorruptLogException | InternalError e) {
            // The append that caused the roll continues. An InternalError means that the disk
            // cannot read a mapped file.
            logger.warn("old segments could not be deleted; retrying at the next segment roll", e);
        }
    }

    /// Deletes the files of removed segments. If that fails, the next call tries again.
    void deleteRemoved() {
        try {
            segments.finishDeletions();
        } catch (IOException e) {
            logger.warn("files of old segments could not be deleted; retrying later", e);
        }
    }

    /// Whether the active segment should roll although it is not full. Retention deletes whole
    /// segments, so the segment's first records could otherwise not expire before its last records.
    boolean isOverdue() throws IOException {
        Segment active = segments.active();
        Optional<Instant> first = active.firstTime();
        return first.isPresent()
                && clock.isOlder(
                        first.get(),
                        AgeLimit.mostOfOneSegment(config.retainAge()),
                        () -> segments.writtenBy(active.base()));
    }

    /// Whether [#forgetOld] would remove a segment.
    boolean hasOld() throws IOException {
        List<Segment> now = segments.all();
        return now.size() > 1 && mayDelete(now.getFirst());
    }

    private boolean mayDelete(Segment oldest) throws IOException {
        if (segments.bytes() - oldest.readable() >= config.retainBytes()) {
            return true;
        }
        if (config.retainAge().equals(SegmentedLogConfig.FOREVER)) {
            return false;
        }
        Optional<Instant> last = oldest.lastTime();
        return last.isPresent()
                && clock.isOlder(
                        last.get(), config.retainAge(), () -> segments.writtenBy(oldest.base()));
    }
}
