package proglog.consensus.jraft.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.CommandLog;
import proglog.consensus.Measure;
import proglog.consensus.StoredEntry;
import proglog.storage.ExpiryClock;
import proglog.storage.RetentionClock;
import proglog.storage.SegmentInfo;
import proglog.storage.SegmentedLog;
import proglog.storage.StorageListener;

/// Raft's log in a [SegmentedLog] of chapter 3, whose offsets are Raft's indexes. Thread-safe.
///
/// Appended entries are synced. Opening the log reads only its last segment. The log fails as a
/// [proglog.CommitLog] does.
public final class RaftLog implements CommandLog, AutoCloseable {

    private final LogFiles files;
    private final StagedLog staged;
    private final WriteRetry retry = new WriteRetry();
    private final DiskCalls calls = new DiskCalls();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final Retention retention;
    private final TailCache newest = new TailCache();
    private final ReadActivity readActivity = new ReadActivity();
    private final EntrySearch search = new EntrySearch(this);
    private final CommittedPrefix committed = new CommittedPrefix(search::endOf);
    private final ConfigurationCache configurations = new ConfigurationCache(this::entry);
    private final RaftLogWriter writer;
    private volatile RetentionClock clock; // written by useClock

    private RaftLog(
            LogFiles files,
            Function<Bytes, Measure> measure,
            Retention retention,
            RetentionClock clock,
            LogEnd end)
            throws IOException {
        this.files = files;
        this.staged = new StagedLog(files, this);
        this.retention = retention;
        this.clock = clock;
        this.writer = new RaftLogWriter(this, files, measure, end);
        newest.clear(end.nextIndex());
    }

    /// Opens the log below `directory`, or creates it there.
    ///
    /// @param measure counts the records of a command
    /// @param clock tells retention the age of records
    /// @param listener is notified of the log's syncs and segments
    public static RaftLog open(
            Path directory,
            RaftLogSettings settings,
            Function<Bytes, Measure> measure,
            InstantSource clock,
            StorageListener listener)
            throws IOException {
        Retention retention = new Retention(settings, listener, new LogFront(directory));
        LogFiles files = LogFiles.open(directory, settings, retention);
        try {
            LogEnd end = LogEnd.of(files.log());
            Instant newest = Instant.ofEpochSecond(0, end.timeNanos());
            retention.front().load();
            return new RaftLog(files, measure, retention, new RetentionClock(clock, newest), end);
        } catch (IOException | RuntimeException e) {
            files.close();
            throw e;
        }
    }

    /// Appends `entries` to the end, and syncs them. While the disk is full, it waits.
    ///
    /// If the append fails, the entries below [#nextIndex] are durable, and the others may be.
    public void append(List<NewEntry> entries) {
        writer.append(entries);
    }

    /// Deletes the released segments that exceed the retention. Appends do not wait for this
    /// method, and the method does not wait for an append that the disk rejects.
    public void expire() {
        expireBefore(1);
    }

    /// Like [#expire], once Raft no longer reads any entry below `index`.
    public void expireBefore(long index) {
        retention.release(index);
        deleteOld();
    }

    void deleteOld() {
        retention.deleteOld(files.log(), this::headerInFiles, clock);
    }

    /// Begins a new segment if retention is waiting to delete the last one.
    public void rollIfOverdue() {
        if (retention.isOverdue(files.log(), this::headerInFiles, clock)) {
            files.log().roll();
        }
    }

    /// Ends the node if a failure has closed the log for writing. Otherwise only an append would
    /// notice that, and an idle log gets none.
    public void failIfUnwritable() {
        if (files.isUnwritable()) {
            failure().complete(new IOException("the log is closed for writing after a failure"));
        }
    }

    public LogFront front() {
        return retention.front();
    }

    public SegmentedLog files() {
        return files.log();
    }

    public ReadActivity readActivity() {
        return readActivity;
    }

    public RaftLogWriter writer() {
        return writer;
    }

    public TailCache tail() {
        return newest;
    }

    /// Replaces the segment size and the retention. It does not wait, and deletes nothing yet.
    public void change(RaftLogSettings settings) {
        files.change(settings);
        retention.change(settings);
    }

    /// Lets retention follow `shared`, instead of this machine's clock alone.
    public void useClock(ExpiryClock shared) {
        clock = new RetentionClock(shared, Instant.EPOCH);
    }

    public ExpiryClock clock() {
        return clock;
    }

    public Retention retention() {
        return retention;
    }

    /// Completes with the first read or change that failed for JRaft.
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    /// The reads and changes that have not returned.
    public DiskCalls calls() {
        return calls;
    }

    /// Retries the log's changes while its disk is full.
    public WriteRetry retry() {
        return retry;
    }

    /// Allows retention to delete the entries below `index`.
    public void releasePrefix(long index) {
        writer.releasePrefix(index);
    }

    /// Deletes the entries from `index` on, and syncs. Fails for those of [#releasePrefix].
    public void truncateSuffix(long index) {
        writer.truncateSuffix(index);
    }

    /// Where the log of a received snapshot is built and checked.
    public StagedLog staged() {
        return staged;
    }

    /// Which of the entries are committed.
    public CommittedPrefix committed() {
        return committed;
    }

    /// Waits until the disk has the entry at `index`, and no stale entry in place of an applied
    /// entry. Fails with [proglog.LogUnavailableException] after `deadline`.
    public void awaitStored(long index, Deadline deadline) throws InterruptedException {
        writer.stored().awaitReadable(index, deadline);
        if (!deadline.poll(Duration.ofMillis(10), () -> committed.of(end()).nextIndex() > index)) {
            throw new LogUnavailableException(
                    "the disk still has a replaced entry at index " + index);
        }
    }

    @Override
    public long committedOffset() {
        return committed.of(end()).nextOffset();
    }

    public LogEnd end() {
        return writer.end();
    }

    @Override
    public long firstIndex() {
        return files.read(log -> log.offsets().first());
    }

    @Override
    public long nextIndex() {
        return end().nextIndex();
    }

    @Override
    public long nextOffset() {
        return end().nextOffset();
    }

    /// The entry at `index` with its header. Fails like [#read].
    public RaftEntry entry(long index) {
        requireHeld(index);
        return newest(index)
                .orElseGet(() -> RaftEntry.decode(index, read(log -> log.read(index)).value()));
    }

    /// The header of the entry at `index`. Its checksum is not verified.
    public EntryHeader header(long index) {
        requireHeld(index);
        return headerInFiles(index);
    }

    // Retention reads the segments, which contain an appended entry before the end has moved.
    private EntryHeader headerInFiles(long index) {
        return newest.header(index).orElseGet(() -> readHeader(index));
    }

    private EntryHeader readHeader(long index) {
        Bytes start = read(log -> log.readStart(index, EntryHeader.BYTES));
        try {
            return EntryHeader.decode(index, start);
        } catch (LogUnavailableException _) { // the checksum tells another version from corruption
            return entry(index).header();
        }
    }

    /// The term of the entry at `index`; 0 if it is not in the log.
    public long term(long index) {
        try {
            return header(index).term();
        } catch (OffsetOutOfRangeException _) {
            return 0;
        }
    }

    /// The configurations in the log, oldest first.
    public List<RaftEntry> configurations() {
        return configurations.of(writer.epoch(), firstIndex(), end().configuration());
    }

    public <T> T read(Function<SegmentedLog, T> reading) {
        return calls.make(() -> files.read(reading));
    }

    public Optional<RaftEntry> newest(long index) {
        return newest.find(index);
    }

    /// Fails with [OffsetOutOfRangeException] if the log has no entry at `index`.
    public void requireHeld(long index) {
        long first = firstIndex(); // installStaged moves it before it moves the end
        OffsetRange held = new OffsetRange(first, Math.max(first, end().nextIndex()));
        if (!held.contains(index)) {
            throw new OffsetOutOfRangeException(index, held);
        }
    }

    @Override
    public StoredEntry read(long index) {
        readActivity.read();
        return entry(index).stored();
    }

    @Override
    public Entries from(long index) {
        return new EntryReader(this, index, SegmentedLog::follow);
    }

    @Override
    public Entries from(long index, IntFunction<ByteBuffer> memory) {
        return new EntryReader(this, index, (log, first) -> log.follow(first, memory));
    }

    @Override
    public long firstOffset(long index) {
        return search.firstOffset(index);
    }

    EntrySearch search() {
        return search;
    }

    @Override
    public long indexOf(long offset) {
        return search.indexOf(offset);
    }

    @Override
    public long indexAt(long timeNanos) {
        return search.first(header -> header.timeNanos() >= timeNanos);
    }

    @Override
    public long epoch() {
        return writer.epoch();
    }

    @Override
    public List<SegmentInfo> segments() {
        return read(SegmentedLog::segments);
    }

    @Override
    public void onStored(LongConsumer listener) {
        writer.onStored(listener);
    }

    @Override
    public void close() {
        retry.stop();
        writer.dropTail();
        writer.stored().close();
        front().close();
        files.close();
    }
}
