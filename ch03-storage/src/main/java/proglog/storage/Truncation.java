package proglog.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.Producers;

/// Deletes records at the beginning of a log, at its end, or all of them. A crash at any moment
/// leaves a log that can be opened. Not thread-safe.
final class Truncation {

    private final Disk disk;
    private final Path directory;
    private final SegmentedLogConfig config;
    private final Segments segments;

    Truncation(Disk disk, Path directory, SegmentedLogConfig config, Segments segments) {
        this.disk = disk;
        this.directory = directory;
        this.config = config;
        this.segments = segments;
    }

    /// Removes the segments that only have records below `offset`, but never the active one.
    void prefix(long offset) throws IOException {
        while (segments.all().size() > 1 && segments.all().getFirst().next() <= offset) {
            segments.removeFirst();
        }
    }

    /// Deletes every record at `offset` or above. Throws a [LogUnavailableException] if nothing was
    /// deleted because the disk is full.
    void suffix(long offset) throws IOException {
        OffsetRange range = segments.offsets();
        if (offset < range.first() || offset > range.next()) {
            throw new OffsetOutOfRangeException(offset, range);
        }
        if (offset == range.next()) {
            return;
        }
        List<Segment> all = segments.all();
        int kept = all.indexOf(segments.holding(offset)) + 1;
        prepare(all.get(kept - 1), offset);
        List<Segment> changed = all.subList(kept - 1, all.size());
        segments.whileClosed(changed, () -> cut(changed, kept));
    }

    private void cut(List<Segment> changed, int kept) throws IOException {
        // A sealed index implies that another segment follows. So these indexes are deleted before
        // any segment is.
        for (Segment segment : changed) {
            PortableFiles.delete(segment.files().index());
        }
        disk.syncDirectory(directory);
        segments.keepFirst(kept);
        SegmentFiles last = changed.getFirst().files();
        DurableFiles.rename(disk, last.temporary(), last.store());
        segments.replaceLast(
                Recovery.openLast(disk, last, config.maxIndexBytes(), new Producers()));
    }

    private void prepare(Segment segment, long offset) {
        try {
            DurableFiles.write(disk, segment.files().temporary(), without(segment, offset));
        } catch (IOException e) {
            throw new LogUnavailableException("nothing was deleted: " + e.getMessage(), e);
        }
    }

    /// The content of the store without the records at `offset` and above.
    private static DurableFiles.Content without(Segment segment, long offset) throws IOException {
        Store store = segment.store();
        if (offset == segment.base()) {
            return file -> LogCopy.copy(store, StoreHeader.BYTES, file::write);
        }
        Frame last = segment.frameWith(offset - 1);
        byte[] cut = last.cutBefore(offset, new Checksum(store.header().logId()));
        return file -> {
            LogCopy.copy(store, last.position(), file::write);
            file.write(ByteBuffer.wrap(cut), last.position());
        };
    }

    /// Deletes all records: the next one gets `offset`.
    void reset(long offset) throws IOException {
        segments.awaitDeletions(); // a removed segment may have the name of the new one
        StoreHeader header = segments.active().store().header();
        SegmentFiles files = new SegmentFiles(directory, offset);
        // Only the segments of the highest epoch are valid. If a crash leaves older segments,
        // opening the log deletes them.
        StoreHeader next = new StoreHeader(offset, header.logId(), header.epoch() + 1);
        segments.whileClosed(
                segments.all().stream().filter(old -> old.base() == offset).toList(),
                () -> {
                    PortableFiles.delete(files.index());
                    segments.startOver(Segment.create(disk, files, next, config.maxIndexBytes()));
                });
    }
}
