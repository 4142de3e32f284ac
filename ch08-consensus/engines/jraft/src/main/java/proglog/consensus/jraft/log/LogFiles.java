package proglog.consensus.jraft.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import proglog.LogUnavailableException;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;
import proglog.storage.SegmentInfo;
import proglog.storage.SegmentedLog;
import proglog.storage.SegmentedLogConfig;
import proglog.storage.StorageListener;

/// Opens Raft's log, and replaces it atomically when a snapshot is installed. Thread-safe; one
/// thread at a time replaces.
///
/// ```
/// log                  the log
/// log   log.new        a new log is being written; after a crash it is deleted
/// log.old   log.new    the new log is complete; after a crash it becomes the log
/// log.old   log        the new log is in place; after a crash the old one is deleted
/// ```
public final class LogFiles implements AutoCloseable {

    /// The largest entry: a command with a record of 16 MiB, or many small ones.
    static final int MAX_VALUE_BYTES = 64 * 1024 * 1024;

    private static final int MIN_INDEX_BYTES = 2 * 1024 * 1024;
    private static final int MAX_INDEX_BYTES = 128 * 1024 * 1024;

    private final Path directory;
    private final SegmentedLogConfig config;
    private final StorageListener listener;
    private final ReentrantLock replacing = new ReentrantLock();
    private volatile SegmentedLog log; // written under replacing
    private volatile RaftLogSettings settings; // written under this
    private volatile long batchBytes; // written under this

    private LogFiles(
            Path directory,
            SegmentedLogConfig config,
            RaftLogSettings settings,
            StorageListener listener) {
        this.directory = directory;
        this.config = config;
        this.settings = settings;
        this.listener = new Resizing(listener);
        this.log = openLog(current(directory), config, this.listener);
        resizeSegments();
    }

    private final class Resizing implements StorageListener {

        private final StorageListener next;

        Resizing(StorageListener next) {
            this.next = next;
        }

        @Override
        public void synced(long bytes, long nanos) {
            next.synced(bytes, nanos);
        }

        @Override
        public void rolled(SegmentInfo full) {
            resizeSegments();
            next.rolled(full);
        }
    }

    /// Opens the log in `directory`, or creates it. Finishes an interrupted replacement first.
    static LogFiles open(Path directory, RaftLogSettings settings, StorageListener listener)
            throws IOException {
        recover(directory);
        SegmentedLogConfig config =
                SegmentedLogConfig.defaults()
                        .withSegments(
                                settings.segmentBytes(),
                                // large enough for a segment of the smallest entries
                                Math.clamp(
                                        settings.segmentBytes() / 8,
                                        MIN_INDEX_BYTES,
                                        MAX_INDEX_BYTES))
                        .withMaxValueBytes(MAX_VALUE_BYTES)
                        .withFirstOffset(LogEnd.START.nextIndex());
        return new LogFiles(directory, config, settings, listener);
    }

    /// Creates an empty log in `directory`, unless there is one. A new log syncs the names beside
    /// it first.
    public static void create(Path directory) throws IOException {
        Files.createDirectories(current(directory)); // or the name of `directory` is synced, too
        try {
            SegmentedLogConfig config =
                    SegmentedLogConfig.defaults().withFirstOffset(LogEnd.START.nextIndex());
            openLog(current(directory), config, StorageListener.NONE).close();
        } catch (LogUnavailableException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private static SegmentedLog openLog(
            Path place, SegmentedLogConfig config, StorageListener listener) {
        return SegmentedLog.open(place, config, InstantSource.system(), listener);
    }

    private static void recover(Path directory) throws IOException {
        if (!PortableFiles.exists(current(directory)) && PortableFiles.exists(old(directory))) {
            if (PortableFiles.exists(staged(directory))) {
                DurableFiles.rename(staged(directory), current(directory));
            } else {
                DurableFiles.rename(old(directory), current(directory));
            }
        }
        DurableFiles.deleteDirectory(staged(directory));
        DurableFiles.deleteDirectory(old(directory));
    }

    public static Path current(Path directory) {
        return directory.resolve("log");
    }

    private static Path staged(Path directory) {
        return directory.resolve("log.new");
    }

    private static Path old(Path directory) {
        return directory.resolve("log.old");
    }

    Path directory() {
        return directory;
    }

    /// The current log. A replacement closes it.
    SegmentedLog log() {
        return log;
    }

    /// Sets the size of segments from the next append on, also for a log that replaces this one. It
    /// does not wait.
    synchronized void change(RaftLogSettings changed) {
        settings = changed;
        resizeSegments();
    }

    private synchronized void resizeSegments() {
        SegmentedLog now = log;
        try {
            long bytes = now.segments().stream().mapToLong(SegmentInfo::bytes).sum();
            now.resizeSegments(settings.segmentBytes(bytes));
            batchBytes = settings.batchBytes(bytes);
        } catch (LogUnavailableException _) {
            // The log is closed. A log that replaces it is resized then.
        }
    }

    /// How many bytes of entries are written at once.
    long batchBytes() {
        return batchBytes;
    }

    /// Reads from the log, and again if it was replaced meanwhile.
    <T> T read(Function<SegmentedLog, T> reading) {
        while (true) {
            SegmentedLog now = log;
            try {
                return reading.apply(now);
            } catch (LogUnavailableException e) {
                if (!isReplaced(now)) {
                    throw e;
                }
            }
        }
    }

    /// Whether the log accepts no more changes, and no other log replaces it.
    boolean isUnwritable() {
        SegmentedLog now = log;
        return !now.isWritable() && !isReplaced(now);
    }

    private boolean isReplaced(SegmentedLog seen) {
        replacing.lock(); // waits until a replacement is complete
        try {
            return log != seen;
        } finally {
            replacing.unlock();
        }
    }

    /// Creates an empty directory for a new log.
    Path beginStaging() throws IOException {
        discardStaged();
        DurableFiles.createDirectories(staged(directory));
        return staged(directory);
    }

    /// The directory of [#beginStaging].
    Path staged() {
        return staged(directory);
    }

    /// Opens the new log in the directory of [#beginStaging].
    SegmentedLog openStaged() {
        return openLog(staged(directory), config, StorageListener.NONE);
    }

    /// Deletes the new log.
    void discardStaged() throws IOException {
        DurableFiles.deleteDirectory(staged(directory));
    }

    /// Replaces the log by the new one, which must be complete, synced and closed.
    ///
    /// If it fails, the log is closed, and the next start finds the old log or the new one.
    void replace() throws IOException {
        replacing.lock();
        try {
            log.close();
            DurableFiles.rename(current(directory), old(directory));
            DurableFiles.rename(staged(directory), current(directory));
            log = openLog(current(directory), config, listener);
            resizeSegments();
            DurableFiles.deleteDirectory(old(directory));
        } finally {
            replacing.unlock();
        }
    }

    @Override
    public void close() {
        log.close();
    }
}
