package proglog.consensus.jraft;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.Quiescence;
import proglog.consensus.jraft.threads.SharedTimer;
import proglog.storage.DurableFiles;
import proglog.storage.SegmentInfo;

/// A file that only takes up room, so that retention can free a full disk. Thread-safe.
///
/// Nothing is deleted without a snapshot, and after a start no snapshot is taken before a leader
/// has stored an entry. Both need room. The log gets its part first, for it would use all of it.
final class ReservedSpace {

    private static final Logger logger = LoggerFactory.getLogger(ReservedSpace.class);
    private static final int SNAPSHOT_BYTES = 256 * 1024;
    private static final int BYTES = SNAPSHOT_BYTES + 1280 * 1024;
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final long SHORT_BYTES = 8 * 1024 * 1024;

    private final File directory;
    private final File file;
    private final RaftLog log;
    private final boolean grows;
    private final ReentrantLock resizing = new ReentrantLock();

    /// @param grows whether it takes no more room than the log, which is one of very many
    ReservedSpace(Path directory, RaftLog log, boolean grows) {
        this.grows = grows;
        this.directory = directory.toFile();
        this.file = directory.resolve("room").toFile();
        this.log = log;
    }

    /// Whether retention waits for Raft while the disk is full, or nearly.
    boolean isNeeded() {
        return log.retention().backlog().exists() && isShort();
    }

    /// Whether the disk is full, or nearly.
    boolean isShort() {
        return log.retry().obstacle().isPresent() || directory.getUsableSpace() < SHORT_BYTES;
    }

    /// Whether the disk can take a file of `bytes`. Frees the log's part if that makes it so.
    boolean makeRoom(long bytes) {
        long lacking = bytes + SNAPSHOT_BYTES - directory.getUsableSpace();
        boolean fits = lacking <= Math.max(0, file.length() - SNAPSHOT_BYTES);
        if (fits && lacking > 0) {
            resize(SNAPSHOT_BYTES);
        }
        return fits;
    }

    /// Frees the log's part if it is needed, and takes all of the room again when it can be spared.
    void adjust() {
        if (isNeeded()) {
            resize(Math.min(file.length(), SNAPSHOT_BYTES));
        } else if (file.length() < wanted() && directory.getUsableSpace() > 2L * BYTES) {
            resize(wanted());
        }
    }

    private long wanted() {
        if (!grows) {
            return BYTES;
        }
        long bytes = log.segments().stream().mapToLong(SegmentInfo::bytes).sum();
        return Math.min(BYTES, bytes - bytes % SNAPSHOT_BYTES);
    }

    /// Lets the room grow with the log, until the result is run. An earlier version has taken all
    /// of it for an empty log.
    Runnable follow(Quiescence quiescence) {
        if (!grows) {
            return () -> {};
        }
        if (wanted() == 0 && file.length() > 0) {
            resize(0);
        }
        return quiescence.whileAwake(
                () -> SharedTimer.every(PERIOD, GroupThreads.RETENTION, this::grow));
    }

    private void grow() {
        try {
            if (file.length() < wanted() && !isShort()) {
                adjust();
            }
        } catch (CommitLogException failure) { // the log was closed
            logger.debug("{} could not grow", file, failure);
        }
    }

    /// Frees the rest if it is needed. A snapshot follows.
    void freeForSnapshot() {
        if (isNeeded()) {
            resize(0);
        }
    }

    private void resize(long bytes) {
        resizing.lock();
        try (RandomAccessFile open = new RandomAccessFile(file, "rw")) {
            long length = open.length();
            if (bytes > length) {
                open.seek(length);
                open.write(new byte[(int) (bytes - length)]); // a hole would take no room
            } else if (bytes < length) {
                open.setLength(bytes);
                // a journal frees the blocks when it is written
                DurableFiles.sync(file.toPath(), open.getFD());
            }
        } catch (IOException e) { // then retention has to do with the room that there is
            logger.debug("{} could not be resized to {} bytes", file, bytes, e);
        } finally {
            resizing.unlock();
        }
    }
}
