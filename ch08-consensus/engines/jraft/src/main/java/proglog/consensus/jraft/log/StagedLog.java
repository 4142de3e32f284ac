package proglog.consensus.jraft.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CorruptLogException;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;
import proglog.storage.SegmentedLog;

/// The log of a received snapshot, which is checked before it replaces this node's log.
/// Thread-safe.
public final class StagedLog {

    /// The name of the directory of a node's snapshots, beside its log.
    public static final String SNAPSHOTS = "snapshots";

    private static final Logger logger = LoggerFactory.getLogger(StagedLog.class);

    /// @param index the index of its last entry
    /// @param term the term of that entry
    /// @param firstOffset the number of records before its first entry
    private record Ready(long index, long term, long firstOffset) {}

    private final LogFiles files;
    private final RaftLog log;
    private final List<Path>
            inherited; // the names of the snapshots that are older than this object
    private final ReentrantLock staging = new ReentrantLock();
    private volatile Optional<Ready> ready = Optional.empty(); // written under staging

    StagedLog(LogFiles files, RaftLog log) throws IOException {
        this.files = files;
        this.log = log;
        Path snapshots = files.directory().resolve(SNAPSHOTS);
        this.inherited = PortableFiles.names(snapshots).stream().map(Path::of).toList();
    }

    /// Builds and syncs a log from the files `names` in `source`, up to the entry at `index`.
    ///
    /// Reads every byte. If anything is corrupt or missing, or does not match the snapshot, it
    /// fails with [CorruptLogException] and deletes the log again.
    ///
    /// @param term the term of the entry at `index`
    /// @param nextOffset the number of records up to and including that entry
    public void stage(Path source, List<String> names, long index, long term, long nextOffset)
            throws IOException {
        staging.lock();
        try {
            ready = Optional.empty();
            Path target = files.beginStaging();
            try {
                SnapshotStore.cutLast(source, names, index);
                for (String name : names) {
                    Files.createLink(target.resolve(name), source.resolve(name));
                    DurableFiles.sync(target.resolve(name));
                    if (isInherited(source)) {
                        DurableFiles.repairLostWrites(target.resolve(name), 0);
                    }
                }
                DurableFiles.syncDirectory(target);
                ready = Optional.of(new Ready(index, term, check(index, term, nextOffset)));
            } catch (IOException | RuntimeException e) {
                files.discardStaged();
                throw e;
            }
        } finally {
            staging.unlock();
        }
    }

    /// Whether `snapshot` was there when the log was opened. A sync does not prove that the writes
    /// of an earlier process are durable.
    boolean isInherited(Path snapshot) {
        return inherited.stream().anyMatch(snapshot::endsWith);
    }

    // Returns the number of records before the first entry.
    private long check(long index, long term, long nextOffset) {
        try (SegmentedLog staged = files.openStaged()) {
            requireWhole(staged, index, term, nextOffset);
            staged.truncateSuffix(index + 1);
            return header(staged.read(staged.offsets().first())).firstOffset();
        }
    }

    /// Reads every entry of `log` up to the one at `index`. Fails with [CorruptLogException] unless
    /// that entry has `term`, and there are `nextOffset` records up to and including it.
    public static void requireWhole(SegmentedLog log, long index, long term, long nextOffset) {
        OffsetRange indexes = log.offsets();
        if (!indexes.contains(index)) {
            throw new CorruptLogException(
                    "a snapshot up to entry %s came with entries %s".formatted(index, indexes));
        }
        EntryHeader last = walk(log, indexes.first(), index);
        if (last.term() != term || last.nextOffset() != nextOffset) {
            throw new CorruptLogException(
                    "entry %s: expected term %s and %s records before the next, found term %s and %s"
                            .formatted(index, term, nextOffset, last.term(), last.nextOffset()));
        }
    }

    /// Reads all entries up to the one at `last`, and returns the header of that one.
    private static EntryHeader walk(SegmentedLog staged, long first, long last) {
        try (LogCursor cursor = staged.follow(first)) {
            EntryHeader header = header(cursor.next());
            for (long index = first + 1; index <= last; index++) {
                EntryHeader next = header(cursor.next());
                if (next.firstOffset() != header.nextOffset()) {
                    throw new CorruptLogException(
                            "entry %s: expected %s records before it, found %s"
                                    .formatted(index, header.nextOffset(), next.firstOffset()));
                }
                header = next;
            }
            return header;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted while checking a snapshot's log");
        }
    }

    private static EntryHeader header(LogRecord record) {
        return EntryHeader.decode(record.offset(), record.value());
    }

    /// Whether a staged log has yet to replace this node's log. Meanwhile no other log may be
    /// staged: the writes in JRaft's queue continue this one.
    public boolean isPending() {
        return ready.filter(staged -> log.term(staged.index()) != staged.term())
                .filter(staged -> staged.index() >= log.firstIndex()) // else retention deleted it
                .isPresent();
    }

    /// Deletes a staged log that this node's log has caught up with, to free its disk space. JRaft
    /// may not truncate the log before the next snapshot. It does not wait for a staging.
    public void discardIfObsolete() throws IOException {
        if (staging.tryLock()) {
            try {
                if (ready.isPresent() && !isPending()) {
                    files.discardStaged();
                    ready = Optional.empty();
                }
            } finally {
                staging.unlock();
            }
        }
    }

    /// Replaces this node's log with the staged log, if the staged log ends at `index` and this
    /// node's log does not have that entry. Returns whether it did.
    ///
    /// JRaft may have queued a call for an earlier snapshot, so a lower `index` leaves a staged log
    /// that is still needed. Otherwise the staged log is gone afterwards.
    public boolean install(long index) throws IOException {
        staging.lock();
        try {
            if (ready.isEmpty()) {
                return false;
            }
            Ready wanted = ready.get();
            boolean isNeeded = isPending();
            if (isNeeded && index < wanted.index()) {
                return false;
            }
            ready = Optional.empty();
            if (!isNeeded || index != wanted.index()) {
                files.discardStaged();
                return false;
            }
            log.writer().installStaged(wanted.firstOffset());
            logger.info(
                    "log {}: the log was replaced by that of a snapshot up to entry {}",
                    files.directory().getFileName(),
                    index);
            return true;
        } finally {
            staging.unlock();
        }
    }
}
