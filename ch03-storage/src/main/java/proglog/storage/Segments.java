package proglog.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;

/// The segments of a log, lowest offsets first. There is always at least one segment. The last
/// segment is the active segment, which receives the writes.
///
/// One thread at a time changes the list, and replaces it by a new immutable list. Any number of
/// threads read it.
final class Segments {

    private static final Logger logger = LoggerFactory.getLogger(Segments.class);

    private volatile List<Segment> list; // written by the writer
    private final Deque<Segment> removed = new ConcurrentLinkedDeque<>(); // still to be deleted
    private final ReentrantLock deleting = new ReentrantLock(); // held while files are deleted

    Segments(List<Segment> segments) {
        this.list = List.copyOf(segments);
    }

    List<Segment> all() {
        return list;
    }

    Segment active() {
        return list.getLast();
    }

    /// The offsets of all published records.
    OffsetRange offsets() {
        return offsets(list);
    }

    private static OffsetRange offsets(List<Segment> now) {
        return new OffsetRange(now.getFirst().base(), now.getLast().next());
    }

    /// The segment that holds `offset` or will hold it; the first one for a lower offset.
    Segment holding(long offset) {
        return holding(offset, list);
    }

    private static Segment holding(long offset, List<Segment> now) {
        int low = 1;
        int high = now.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (now.get(middle).base() <= offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return now.get(high);
    }

    /// Adds a new active segment.
    void add(Segment segment) {
        list = Stream.concat(list.stream(), Stream.of(segment)).toList();
    }

    /// Closes `old`, and runs `change`, which replaces or deletes their files and takes them off
    /// the list. Their readers wait until then. [PortableFiles] says why.
    synchronized void whileClosed(List<Segment> old, WriteState.Change change) throws IOException {
        for (Segment segment : old) {
            segment.close();
        }
        change.run();
    }

    /// Whether `segment` is still in the list. Waits for [#whileClosed].
    synchronized boolean keeps(Segment segment) {
        return list.contains(segment);
    }

    /// Keeps the first `count` segments and deletes the others, the last one first.
    void keepFirst(int count) throws IOException {
        List<Segment> all = list;
        list = List.copyOf(all.subList(0, count));
        removed.addAll(all.subList(count, all.size()).reversed());
        awaitDeletions();
    }

    /// Replaces all segments with `first`, and deletes the old segments. If an old segment has the
    /// same base offset as `first`, it is closed and its files have been replaced.
    void startOver(Segment first) throws IOException {
        List<Segment> all = list;
        list = List.of(first);
        all.stream().filter(old -> old.base() != first.base()).forEach(removed::add);
        awaitDeletions();
    }

    /// Replaces the last segment.
    void replaceLast(Segment segment) {
        List<Segment> now = list;
        list = Stream.concat(now.subList(0, now.size() - 1).stream(), Stream.of(segment)).toList();
    }

    /// Replaces the first segment. [#finishDeletions] deletes the files of the old one.
    void replaceFirst(Segment segment) {
        removed.add(list.getFirst());
        list = Stream.concat(Stream.of(segment), list.stream().skip(1)).toList();
    }

    /// Takes the first segment off the list. [#finishDeletions] deletes its files.
    void removeFirst() {
        removed.add(list.getFirst());
        list = list.subList(1, list.size()).stream().toList();
    }

    /// Deletes the files of removed segments, including those whose deletion failed before. Any
    /// thread may call it while another one writes. If another thread is already deleting, that
    /// thread deletes these files too.
    void finishDeletions() throws IOException {
        if (!removed.isEmpty() && deleting.tryLock()) {
            try {
                deleteRemoved();
            } finally {
                deleting.unlock();
            }
        }
    }

    /// Like [#finishDeletions], but waits for a thread that is already deleting.
    void awaitDeletions() throws IOException {
        deleting.lock();
        try {
            deleteRemoved();
        } finally {
            deleting.unlock();
        }
    }

    // Deletes in order, because after a crash a gap between segments would look like corruption.
    private void deleteRemoved() throws IOException {
        while (!removed.isEmpty()) {
            removed.getFirst().remove();
            removed.removeFirst();
        }
    }

    /// The latest time at which the record at `offset` can have been written: the earliest
    /// modification time of its store and the later stores. Returns [Instant#MAX] if no file has a
    /// modification time.
    Instant writtenBy(long offset) {
        Instant earliest = Instant.MAX;
        for (Segment segment : list) {
            if (segment.next() > offset) {
                try {
                    Path store = segment.store().path();
                    Instant changed = Files.getLastModifiedTime(store).toInstant();
                    earliest = changed.isBefore(earliest) ? changed : earliest;
                } catch (IOException e) {
                    logger.debug("the modification time of {} cannot be read", segment, e);
                }
            }
        }
        return earliest;
    }

    /// The size of all stores together.
    long bytes() {
        return list.stream().mapToLong(Segment::readable).sum();
    }

    /// Reads something from one segment.
    @FunctionalInterface
    interface Reading<T> {
        T from(Segment segment) throws IOException;
    }

    /// Reads from the segment that holds `offset`, and retries if that segment was deleted or
    /// replaced meanwhile.
    <T> T read(long offset, Reading<T> reading) {
        while (true) {
            List<Segment> now = list; // read once: retention may replace it
            OffsetRange range = offsets(now);
            if (!range.contains(offset)) {
                throw new OffsetOutOfRangeException(offset, range);
            }
            Segment segment = holding(offset, now);
            try {
                return reading.from(segment);
            } catch (IOException | IllegalStateException | InternalError e) {
                // IllegalStateException: the file was unmapped. InternalError: the disk cannot read
                // a mapped file.
                if (keeps(segment) && offsets().contains(offset)) {
                    throw new LogUnavailableException(
                            "offset %s could not be read from %s: %s"
                                    .formatted(offset, segment.store().path(), e),
                            e);
                }
            }
        }
    }

    /// The offset of the first record appended at `time` or later; the next offset when there is
    /// none.
    long offsetAt(Instant time) {
        for (Segment segment : list) {
            if (!segment.isEmpty()) {
                long last = segment.next() - 1;
                try {
                    long found = read(last, holder -> holder.offsetAt(time));
                    if (found <= last) {
                        return found;
                    }
                } catch (OffsetOutOfRangeException _) {
                    // the segment was deleted meanwhile: look in the next one
                }
            }
        }
        return offsets().next();
    }

    /// Closes all segments, and then fails if one of them could not be closed.
    void close() throws IOException {
        List<IOException> failures = new ArrayList<>();
        deleting.lock();
        try {
            for (Segment segment : Stream.concat(list.stream(), removed.stream()).toList()) {
                try {
                    segment.close();
                } catch (IOException e) {
                    failures.add(e);
                }
            }
            removed.clear(); // the files may belong to another process from now on
        } finally {
            deleting.unlock();
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }
}
