package proglog.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.HighWaterMark;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.background.BackgroundThread;

/// A log that keeps its records in files, in one directory. Thread-safe.
///
/// Readers never wait for a write or its sync. Appends of several threads share both. Under
/// [SyncPolicy#EVERY_APPEND] every record that was acknowledged or read is durable. After a crash,
/// opening the log removes an incomplete last write, and fails if acknowledged records are corrupt.
/// A failed sync closes the log for writing. After a restart the log still deduplicates a retry if
/// the original batch is in the last segment.
public final class SegmentedLog implements CommitLog {

    private final Disk disk;
    private final Path directory;
    private final SegmentedLogConfig config;
    private final DirectoryLock lock;
    private final Segments segments;
    private final HighWaterMark mark;
    private final Roller roller;
    private final WriteState state;
    private final LogWriter writer;
    private final Truncation truncation;
    private final GroupCommit commits;
    private final Optional<BackgroundThread> intervalSync;
    private final Optional<BackgroundThread> ageLimit;

    private SegmentedLog(
            Disk disk,
            Path directory,
            SegmentedLogConfig config,
            InstantSource clock,
            DirectoryLock lock,
            LogLoader.Loaded loaded,
            StorageListener listener) {
        this.disk = disk;
        this.directory = directory;
        this.config = config;
        this.lock = lock;
        this.segments = loaded.segments();
        this.mark = new HighWaterMark(segments.offsets().next());
        RetentionClock ages = RetentionClock.of(clock, config, loaded);
        this.roller = new Roller(disk, directory, config, segments, ages, listener);
        this.state = new WriteState(mark, segments, listener);
        this.writer =
                new LogWriter(config, ages.forAppends(config, clock), roller, loaded, mark, state);
        this.truncation = new Truncation(disk, directory, config, segments);
        this.commits = new GroupCommit(writer);
        this.intervalSync =
                config.sync() == SyncPolicy.INTERVAL
                        ? Optional.of(
                                BackgroundThread.repeat(
                                        "log-sync", config.syncInterval(), state::syncInBackground))
                        : Optional.empty();
        this.ageLimit = AgeLimit.start(config, this::expire);
    }

    /// Opens the log in `directory`, or creates it there. No other process can open it until it is
    /// closed.
    ///
    /// Fails with [proglog.CorruptLogException] when the files are corrupt, and with
    /// [LogUnavailableException] when they cannot be used: another process has the log open, the
    /// disk fails, or another version wrote them.
    public static SegmentedLog open(Path directory, SegmentedLogConfig config) {
        return open(directory, config, InstantSource.system());
    }

    /// Opens or creates the log, and takes append times from `clock`. Retention trusts a jump of
    /// that clock only after an hour, unless it is an [ExpiryClock].
    public static SegmentedLog open(
            Path directory, SegmentedLogConfig config, InstantSource clock) {
        return open(directory, config, clock, StorageListener.NONE);
    }

    /// Opens or creates the log, and notifies `listener` of syncs and of changes to its segments.
    public static SegmentedLog open(
            Path directory,
            SegmentedLogConfig config,
            InstantSource clock,
            StorageListener listener) {
        return open(new LocalDisk(), directory, config, clock, new FailSafeListener(listener));
    }

    static SegmentedLog open(
            Disk disk,
            Path directory,
            SegmentedLogConfig config,
            InstantSource clock,
            StorageListener listener) {
        try {
            DirectoryLock lock = DirectoryLock.acquire(disk, directory);
            try {
                LogLoader.Loaded loaded = LogLoader.load(disk, directory, config);
                SegmentedLog log =
                        new SegmentedLog(disk, directory, config, clock, lock, loaded, listener);
                log.forgetOld();
                return log;
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw new LogUnavailableException(
                    "%s could not be opened: %s".formatted(directory, e), e);
        }
    }

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        requireOpen();
        return commits.append(new Append(batch, config.requireFits(batch)), deadline);
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        mark.await(consistency, deadline);
        requireOpen();
        return segments.read(offset, segment -> segment.read(offset));
    }

    /// The first bytes of the value at `offset`, at most `count`.
    ///
    /// The cost does not depend on the size of the value, because the checksum of a large value is
    /// not verified. Use this method to search, and then read the record that you found with
    /// [#read].
    public Bytes readStart(long offset, int count) {
        requireOpen();
        return segments.read(offset, segment -> segment.readStart(offset, count));
    }

    @Override
    public OffsetRange offsets() {
        requireOpen();
        return segments.offsets();
    }

    @Override
    public long offsetAt(Instant time) {
        requireOpen();
        return segments.offsetAt(time);
    }

    @Override
    public LogCursor follow(long offset) {
        OffsetRange range = offsets();
        if (offset < range.first()) {
            throw new OffsetOutOfRangeException(offset, range);
        }
        return new SegmentCursor(segments, mark, offset, Optional.empty());
    }

    /// A cursor to close, whose records are in heap buffers that `memory` lends, given their size.
    public LogCursor follow(long offset, IntFunction<ByteBuffer> memory) {
        return new SegmentCursor(segments, mark, offset, Optional.of(new LentMemory(memory)));
    }

    /// Whether appends can succeed. After a failed sync they fail until the log is reopened. After
    /// other failures, such as a full disk, they can succeed later.
    public boolean isWritable() {
        return state.isWritable();
    }

    /// Syncs everything appended so far, under any [SyncPolicy].
    public void sync() {
        change("sync", () -> state.sync(segments.active()));
    }

    /// Deletes the segments that only have records below `offset`, but never the active one.
    public void truncatePrefix(long offset) {
        change("truncation", () -> truncation.prefix(offset));
        state.change("truncation", segments::finishDeletions); // appends need not wait for it
    }

    /// What [#cutFirstSegment] would leave of the segment that has the record at `offset`.
    public SegmentInfo tail(long offset) {
        requireOpen();
        return segments.read(offset, segment -> SegmentTail.of(segment, offset).info());
    }

    /// Replaces the first segment, which must be sealed, by a copy that begins with the frame of
    /// the record at `offset`. Appends go on meanwhile, but nothing else may delete records or
    /// close the log. If the disk has no room for the copy, it fails and changes nothing.
    public void cutFirstSegment(long offset) {
        state.change("truncation", segments::awaitDeletions);
        SegmentTail tail = segments.read(offset, segment -> SegmentTail.of(segment, offset));
        if (tail.whole() != segments.all().getFirst() || tail.whole() == segments.active()) {
            throw new IllegalArgumentException(
                    "offset %s is not in a sealed first segment".formatted(offset));
        }
        if (tail.first().firstOffset() > tail.whole().base()) {
            Segment copy = tail.copy(disk);
            commits.exclusively(() -> segments.replaceFirst(copy));
            state.change("truncation", segments::awaitDeletions);
        }
    }

    /// Deletes every record at `offset` or above, durably: the next append gets `offset`.
    ///
    /// The caller must know that the records are not committed, as a Raft follower does. A cursor
    /// beyond `offset` may still return records that it has already read from the disk. Readers of
    /// the segment with `offset` wait meanwhile, and fail after a failure that closes the log for
    /// writing.
    public void truncateSuffix(long offset) {
        change(
                "truncation",
                () -> {
                    truncation.suffix(offset);
                    writer.forgetFrom(offset);
                    mark.moveTo(offset);
                });
    }

    /// Deletes every record, durably: the next append gets `offset`.
    public void reset(long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("offset is " + offset + ", must be 0 or more");
        }
        change(
                "reset",
                () -> {
                    truncation.reset(offset);
                    writer.forgetFrom(0);
                    mark.moveTo(offset);
                });
    }

    /// Deletes the oldest segments that exceed the retention limits. The log also does this
    /// whenever it rolls to a new segment.
    public void forgetOld() {
        change("retention", roller::forgetOld);
        roller.deleteRemoved(); // appends need not wait for it
    }

    /// Rolls to a new segment unless the active one is empty, so that the existing records can be
    /// deleted, however few they are. A failed roll changes nothing.
    public void roll() {
        commits.exclusively(writer::roll);
        roller.deleteRemoved();
    }

    /// Replaces [SegmentedLogConfig#maxStoreBytes] from the next append on. It does not wait.
    public void resizeSegments(long maxStoreBytes) {
        writer.resizeSegments(maxStoreBytes);
    }

    /// Deletes the records that are too old, even if none were appended after them.
    ///
    /// Appends block only during a roll, and not while files are read or deleted.
    void expire() {
        try {
            if (roller.isOverdue()) {
                roll();
            }
            if (roller.hasOld()) {
                forgetOld();
            }
        } catch (IOException | IllegalStateException | InternalError e) { // see Segments.read
            throw new LogUnavailableException("the age of a record is unknown: " + e, e);
        }
    }

    /// The latest time at which the record at `offset` can have been written, according to the
    /// modification times of the files. Unlike append times, modification times recover once a
    /// clock that ran ahead is corrected.
    public Instant writtenBy(long offset) {
        requireOpen();
        return segments.writtenBy(offset);
    }

    /// The segments, lowest offsets first.
    public List<SegmentInfo> segments() {
        requireOpen();
        return segments.all().stream().map(Segment::info).toList();
    }

    /// Copies the readable bytes of all stores to `target`, one store after the other.
    public void copyTo(WritableByteChannel target) throws IOException {
        requireOpen();
        new LogCopy(segments.all()).writeTo(target);
    }

    /// Creates hard links to the log's files in `target`, and returns their names.
    ///
    /// The links form a snapshot of the log that takes no extra space. The snapshot has all records
    /// below `offset`, which must have been appended, and possibly later records. It keeps them
    /// when this log deletes them. `target` must be an existing directory on the same file system.
    /// The contents of the files are synced, but the directory entries in `target` are not.
    ///
    /// This log continues to write to the last store. A copy of that link must be truncated after
    /// the records below `offset`: see [StoreStream].
    public List<String> linkTo(Path target, long offset) {
        requireOpen();
        List<String> names = new ArrayList<>();
        commits.exclusively(() -> {
            try {
                state.sync(segments.active());
                names.addAll(new LogCopy(segments.all()).linkTo(target, offset));
            } catch (IOException e) {
                throw new LogUnavailableException(
                        "the log could not be linked into %s: %s".formatted(target, e), e);
            }
        });
        return names;
    }

    /// Closes the log and deletes its files.
    public void remove() {
        close();
        try {
            SegmentFiles.deleteAll(directory);
        } catch (IOException e) {
            throw new LogUnavailableException(
                    "%s could not be deleted: %s".formatted(directory, e), e);
        }
    }

    @Override
    public void close() {
        intervalSync.ifPresent(BackgroundThread::close);
        ageLimit.ifPresent(BackgroundThread::close);
        commits.exclusively(() -> {
            if (!mark.isClosed()) {
                mark.close();
                closeFiles();
            }
        });
    }

    private void closeFiles() {
        try (lock) {
            try {
                if (!state.hasFailed()) {
                    writer.writeSyncMarker();
                }
            } finally {
                segments.close();
            }
        } catch (IOException e) {
            throw new LogUnavailableException("closing %s failed: %s".formatted(directory, e), e);
        }
    }

    /// Changes the files while no group of appends is written.
    private void change(String name, WriteState.Change change) {
        commits.exclusively(() -> state.change(name, change));
    }

    private void requireOpen() {
        if (mark.isClosed()) {
            throw LogUnavailableException.closed();
        }
    }
}
