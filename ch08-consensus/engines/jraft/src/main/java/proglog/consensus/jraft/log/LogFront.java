package proglog.consensus.jraft.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.LogUnavailableException;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;
import proglog.storage.SealedStore;

/// What stands for the deleted front of a [RaftLog]: a compacted part, and a trim offset.
/// Thread-safe.
///
/// The compacted part is a file in the log's directory, so a received snapshot replaces both in one
/// rename. In that directory and in each snapshot, **the compacted part reaches at least to the
/// first segment**. One lock keeps that true. It is held to delete segments, to replace the
/// compacted part, and to replace the log; it is taken after the log's own lock. Readers take it
/// only to wait for one of those replacements, during which the compacted part is closed. So a
/// reader that looks at the log first never sees an older compacted part.
///
/// A state machine may drop what it knows about the records that are compacted. But JRaft restores
/// a received snapshot's state at once, and installs its log later, or never if this log catches
/// up. So **a snapshot never moves the end of the compacted part back, and moves it up to its own
/// before the state is restored**: see [#adopt] and [#replaceLog]. The part has only committed
/// records, so it is valid beside any log of the group, even one that ends before it.
public final class LogFront implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(LogFront.class);

    private final Path file;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Optional<SealedStore> compacted = Optional.empty(); // written under lock
    private volatile boolean isReplacing; // written under lock
    private volatile long trimmed; // by one thread at a time
    private boolean isClosed; // guarded by lock

    /// The front of the log below `directory`. It is empty until [#load].
    LogFront(Path directory) {
        this.file = LogFiles.current(directory).resolve(SealedStore.NAME);
    }

    ReentrantLock lock() {
        return lock;
    }

    public Path file() {
        return file;
    }

    /// Opens the compacted part that the directory has now.
    void load() throws IOException {
        publish(Files.notExists(file) ? Optional.empty() : Optional.of(SealedStore.open(file)));
    }

    private void publish(Optional<SealedStore> next) throws IOException {
        Optional<SealedStore> before = compacted;
        compacted = next;
        if (before.isPresent()) {
            before.get().close();
        }
    }

    /// The compacted part. It is closed when another one has replaced it.
    public Optional<SealedStore> compacted() {
        if (!isReplacing) {
            return compacted;
        }
        lock.lock();
        try {
            return compacted;
        } finally {
            lock.unlock();
        }
    }

    long trimmed() {
        return trimmed;
    }

    public void trim(long offset) {
        trimmed = offset;
    }

    /// The segments need no record below this offset.
    public long end() {
        return Math.max(trimmed, compacted().map(part -> part.offsets().next()).orElse(0L));
    }

    /// Makes the synced file `next` the compacted part of `log`, unless that is not `expected` any
    /// more or records after `next` were deleted. Returns whether it did.
    public boolean replace(RaftLog log, Optional<SealedStore> expected, Path next)
            throws IOException {
        lock.lock();
        try {
            if (isClosed || !compacted.equals(expected) || end(next) < firstOffset(log)) {
                return false;
            }
            closeForReplacement();
            try {
                PortableFiles.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                reopen(log);
            }
            return true;
        } finally {
            isReplacing = false;
            lock.unlock();
        }
    }

    // No rename may replace an open file, or move its directory: see PortableFiles.
    private void closeForReplacement() throws IOException {
        isReplacing = true;
        if (compacted.isPresent()) {
            compacted.get().close();
        }
    }

    // Opens the new part, or the old one after a failed rename. If that fails, it is unknown which
    // segments may be deleted, so the node has to open its log again.
    private void reopen(RaftLog log) throws IOException {
        try {
            DurableFiles.syncDirectory(file.resolveSibling(""));
            load();
        } catch (IOException | RuntimeException failure) {
            isClosed = true;
            log.failure().complete(failure);
            throw failure;
        }
    }

    private static long firstOffset(RaftLog log) {
        long index = log.firstIndex();
        return index < log.nextIndex() ? log.read(index).firstOffset() : 0;
    }

    /// Makes a link to the file `offered` the compacted part of `log`, unless `log` has compacted
    /// or deleted as much.
    public void adopt(RaftLog log, Path offered) throws IOException {
        lock.lock();
        try {
            if (compacted.isPresent() && compacted.get().offsets().next() >= end(offered)) {
                return;
            }
            Path link = file.resolveSibling(SealedStore.NAME + ".tmp");
            Files.deleteIfExists(link);
            Files.createLink(link, offered);
            if (!replace(log, compacted, link)) {
                Files.delete(link);
            }
        } finally {
            lock.unlock();
        }
    }

    private static long end(Path part) throws IOException {
        try (SealedStore opened = SealedStore.open(part)) {
            return opened.offsets().next();
        }
    }

    /// Replaces the log in `files` by the staged one, whose segments begin at `firstOffset`. Of the
    /// two compacted parts, the one that reaches further stays. A failure closes the log.
    void replaceLog(LogFiles files, long firstOffset) throws IOException {
        lock.lock();
        try {
            closeForReplacement();
            carryOver(files.staged(), firstOffset);
            files.replace();
            load();
        } catch (IOException | RuntimeException failure) {
            files.close();
            throw failure;
        } finally {
            isReplacing = false;
            lock.unlock();
        }
    }

    private void carryOver(Path staged, long firstOffset) throws IOException {
        Path other = staged.resolve(SealedStore.NAME);
        long needed = PortableFiles.exists(other) ? end(other) + 1 : firstOffset;
        if (compacted.filter(own -> own.offsets().next() >= needed).isPresent()) {
            Files.deleteIfExists(other);
            Files.createLink(other, file);
            DurableFiles.syncDirectory(staged);
        }
    }

    /// Deletes the compacted part if it ends before `offset`, up to which the holder of the lock
    /// deletes next.
    void deleteIfBefore(long offset) {
        if (compacted.filter(part -> part.offsets().next() < offset).isEmpty()) {
            return;
        }
        if (isClosed) { // the file may be a later part than the one that was open
            throw LogUnavailableException.closed();
        }
        try {
            Files.deleteIfExists(file);
            DurableFiles.syncDirectory(file.resolveSibling(""));
            publish(Optional.empty());
        } catch (IOException failure) {
            throw new LogUnavailableException(file + " cannot be deleted: " + failure, failure);
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            if (compacted.isPresent()) {
                compacted.get().close();
            }
        } catch (IOException failure) {
            logger.debug("{} was not closed", file, failure);
        } finally {
            lock.unlock();
        }
    }
}
