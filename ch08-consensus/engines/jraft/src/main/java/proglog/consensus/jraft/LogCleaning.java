package proglog.consensus.jraft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import proglog.CorruptLogException;
import proglog.consensus.Consensus;
import proglog.consensus.jraft.internals.ReleasedEntries;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.StoreName;
import proglog.consensus.jraft.snapshots.SnapshotDirectory;
import proglog.consensus.jraft.threads.Quiescence;
import proglog.storage.PortableFiles;
import proglog.storage.SealedStore;
import proglog.storage.SegmentInfo;

/// Lets the owner of a Raft group compact and trim the log of this node's replica. The engine
/// stores the compacted part, carries it in snapshots, and deletes the segments that it stands for;
/// only the owner reads it. Thread-safe.
public final class LogCleaning {

    private final JRaftNode raft;
    private final RaftLog log;
    private final SnapshotDirectory snapshots;
    private final SnapshotScheduler scheduler;
    private final LongSupplier snapshotIndex;
    private final Expiry expiry;
    private volatile boolean isSnapshotStale; // by the thread of the expiry

    LogCleaning(
            JRaftNode raft,
            SnapshotDirectory snapshots,
            ReservedSpace room,
            SnapshotScheduler scheduler,
            LongSupplier snapshotIndex) {
        this.raft = raft;
        this.log = raft.log();
        this.snapshots = snapshots;
        this.scheduler = scheduler;
        this.snapshotIndex = snapshotIndex;
        Optional<Quiescence> quiescence =
                raft.resources().isShared() ? Optional.of(raft.quiescence()) : Optional.empty();
        this.expiry = new Expiry(log, room, new RaftSteps(), quiescence);
    }

    /// That of `group`, which an engine of this package has started.
    public static LogCleaning of(Consensus<?> group) {
        return ((JRaftConsensus<?>) group).cleaning();
    }

    Expiry expiry() {
        return expiry;
    }

    /// The compacted part. Its reads fail once it has been replaced.
    public Optional<SealedStore> compacted() {
        return log.front().compacted();
    }

    /// Moves the file `next` into the place of the compacted part, durably. Returns false if that
    /// is not `expected` any more. The file must not reach beyond [#snapshotOffset].
    public boolean replace(Optional<SealedStore> expected, Path next) throws IOException {
        boolean isReplaced = log.front().replace(log, expected, next);
        expiry.startIfLimited();
        return isReplaced;
    }

    /// Deletes the segments whose records are all below `offset`, soon. Not thread-safe.
    public void trim(long offset) {
        log.front().trim(offset);
        expiry.startIfLimited();
    }

    /// Says whether the owner trims the log up to the [#expiredOffset]. If so, retention deletes no
    /// record by itself, unless the disk is full.
    public void awaitTrims(boolean awaits) {
        log.retention().awaitTrims(awaits);
    }

    /// Whether retention now deletes only what is trimmed.
    public boolean defersToTrims() {
        return log.retention().defersToTrims();
    }

    /// The offset below which the records in this replica's segments were beyond a limit of
    /// retention when it last checked, or 0. They may not be committed.
    public long expiredOffset() {
        return log.retention().expiredOffset();
    }

    /// When the age of its records next gives retention something to do, if nothing is appended.
    /// Empty if that never happens.
    public Optional<Instant> nextExpiry() {
        return expiry.nextExpiry();
    }

    /// Checks the limits of retention now.
    public void checkRetention() {
        log.expire();
    }

    /// The bytes of `segment` that count towards the size limit of retention.
    public long countedBytes(SegmentInfo segment) {
        return log.retention().counted(segment, log::header);
    }

    /// Begins a new segment, so that the entries so far can be deleted.
    public void roll() {
        try {
            log.files().roll();
        } finally {
            log.failIfUnwritable();
        }
    }

    /// The offset after the last record in the latest snapshot.
    public long snapshotOffset() {
        long index = snapshotIndex.getAsLong();
        return index == 0 ? 0 : log.entry(index).header().nextOffset();
    }

    /// Takes a snapshot when no follower needs the entries that it releases. It does not wait.
    public void snapshotSoon() {
        scheduler.soonForCompaction(snapshotIndex.getAsLong());
    }

    /// Whether this replica frees no more disk until the leader calls [#proposeEntry]: the log
    /// keeps its last entry, and a snapshot needs a new one.
    public boolean needsEntry() {
        return log.retention().backlog().index() >= log.nextIndex()
                || (isSnapshotStale && snapshotIndex.getAsLong() >= log.nextIndex() - 1);
    }

    /// Proposes an entry without records, if this node leads. A failure is ignored.
    public void proposeEntry() {
        var _ = raft.note(List.of());
    }

    /// Fails the replica, as if Raft had found the `corruption`.
    public void fail(CorruptLogException corruption) {
        log.failure().complete(corruption);
    }

    private final class RaftSteps implements Expiry.Steps {

        private final ReleasedEntries released = ReleasedEntries.of(raft.node());

        @Override
        public void proposeEntry() {
            LogCleaning.this.proposeEntry();
        }

        @Override
        public void release(long index) {
            scheduler.release(released, index, snapshotIndex.getAsLong());
        }

        // A snapshot needs the segments that its own, older compacted part lacks. So only the next
        // snapshot frees them.
        @Override
        public void unlinkBefore(long index) throws IOException {
            boolean isCompacted = compacted().isPresent();
            if (!isCompacted) {
                raft.snapshotLinks().unlinkBefore(index);
            }
            Optional<Path> last = snapshots.last();
            isSnapshotStale =
                    last.isPresent()
                            && !log.retention().backlog().exists()
                            && isStale(last.get(), isCompacted, index);
            if (isSnapshotStale && !needsEntry()) {
                snapshotSoon();
            }
        }

        @Override
        public boolean awaitsSnapshot() {
            return isSnapshotStale;
        }

        private boolean isStale(Path snapshot, boolean isCompacted, long firstIndex)
                throws IOException {
            Path linked = snapshot.resolve(SealedStore.NAME);
            if (isCompacted != PortableFiles.exists(linked)) {
                return true;
            }
            try {
                if (!isCompacted) {
                    return keepsACutSegment(snapshot, firstIndex);
                }
                return !Files.isSameFile(linked, log.front().file())
                        || StoreName.in(snapshot).stream()
                                .anyMatch(store -> store.base() < firstIndex);
            } catch (NoSuchFileException _) { // a new snapshot has replaced it
                return false;
            }
        }

        // The snapshot could not take the copy of that segment, because the two do not share their
        // files, as in a directory that was copied without its hard links.
        private boolean keepsACutSegment(Path snapshot, long firstIndex) throws IOException {
            for (StoreName store : StoreName.in(snapshot)) {
                if (store.base() < firstIndex
                        && log.retention()
                                .settings()
                                .isOversize(Files.size(snapshot.resolve(store.name())))) {
                    return true;
                }
            }
            return false;
        }
    }
}
