package proglog.consensus.jraft.rpc;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.consensus.jraft.log.CommittedPrefix.Applied;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.threads.Mailbox;
import proglog.consensus.jraft.threads.Quiescence;
import proglog.consensus.jraft.threads.SharedTimer;
import proglog.consensus.jraft.threads.Workers;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// The last entry on this disk that is known to be committed, also after a restart. Thread-safe.
///
/// Raft does not need it, but [Conflicts] does. So no append waits for the file `commit`: it is
/// overwritten up to five times a second, and synced only when the node stops. A file that is
/// corrupt, or names an entry that the log lacks, counts as none.
///
///     | index: 8 | term: 8 | CRC-32C of both: 4 |
public final class CommitMark implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(CommitMark.class);
    private static final Duration PERIOD = Duration.ofMillis(200);
    private static final int BYTES = 20;
    private static final Executor WRITERS =
            new Workers("raft-commit-mark", 1, Duration.ofMillis(25));

    private final Path file;
    private final RaftLog log;
    private final AtomicReference<Applied> known;
    private final Mailbox writes = new Mailbox(WRITERS);
    private final ReentrantLock writing = new ReentrantLock();
    private volatile long written; // the index in the file; written under writing
    private volatile boolean isClosed; // the same
    private volatile Runnable stopFollowing = () -> {}; // set once, by follow

    private CommitMark(Path file, RaftLog log, Applied found) {
        this.file = file;
        this.log = log;
        this.known = new AtomicReference<>(found);
        this.written = found.index();
    }

    /// Reads the mark of the node that keeps `log` in `directory`.
    public static CommitMark open(Path directory, RaftLog log) throws IOException {
        Path file = directory.resolve("commit");
        Applied found =
                PortableFiles.exists(file) ? decode(Files.readAllBytes(file)) : Applied.NONE;
        boolean isInLog = log.term(found.index()) == found.term();
        return new CommitMark(file, log, isInLog ? found : Applied.NONE);
    }

    private static Applied decode(byte[] bytes) {
        ByteBuffer mark = ByteBuffer.wrap(bytes);
        return bytes.length == BYTES && mark.getInt(BYTES - Integer.BYTES) == checksum(bytes)
                ? new Applied(mark.getLong(), mark.getLong())
                : Applied.NONE;
    }

    private static byte[] encode(Applied entry) {
        ByteBuffer mark = ByteBuffer.allocate(BYTES).putLong(entry.index()).putLong(entry.term());
        return mark.putInt(checksum(mark.array())).array();
    }

    private static int checksum(byte[] mark) {
        CRC32C crc = new CRC32C();
        crc.update(mark, 0, BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }

    /// The entry; its index is 0 if none is known. It never goes back.
    Applied current() {
        return known.accumulateAndGet(
                log.committed().lastOnDisk(log.end()),
                (before, now) -> now.index() > before.index() ? now : before);
    }

    /// Keeps the file up to date until [#close]. The marks of all groups share a wake-up.
    public void follow(Quiescence quiescence) {
        stopFollowing = quiescence.whileAwake(() -> SharedTimer.every(PERIOD, this::writeIfBehind));
    }

    private void writeIfBehind() {
        if (written < log.committed().appliedIndex() && writes.size() == 0) {
            writes.execute(() -> write(false));
        }
    }

    // In place, so that it needs no room on a full disk.
    private void write(boolean isLast) {
        writing.lock();
        try {
            Applied now = isClosed ? Applied.NONE : current();
            if (now.index() > written || (isLast && now.index() > 0)) {
                try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                    open.write(encode(now));
                    if (isLast) {
                        open.setLength(BYTES);
                        DurableFiles.sync(file, open.getFD());
                    }
                }
                written = now.index();
            }
        } catch (IOException | CommitLogException failure) { // the mark before it is still true
            logger.debug("{} was not written", file, failure);
        } finally {
            isClosed |= isLast;
            writing.unlock();
        }
    }

    /// Writes and syncs the file; before the log is closed.
    @Override
    public void close() {
        stopFollowing.run();
        write(true);
    }
}
