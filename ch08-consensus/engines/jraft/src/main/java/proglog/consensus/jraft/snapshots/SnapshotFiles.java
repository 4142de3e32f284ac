package proglog.consensus.jraft.snapshots;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.jraft.log.EntryHeader;
import proglog.consensus.jraft.log.RaftLog;
import proglog.storage.DurableFiles;
import proglog.storage.SealedStore;

/// Writes and reads the files of a snapshot: the state, and hard links to the files of the log. For
/// one thread at a time, while no entry is applied.
public final class SnapshotFiles {

    private static final String STATE = SnapshotState.FILE;

    private final RaftLog log;

    public SnapshotFiles(RaftLog log) {
        this.log = log;
    }

    /// Writes and syncs a snapshot up to `index`, the last applied entry, in the directory
    /// `target`. Returns the names of its files.
    ///
    /// This node's disk may not have that entry yet. Then it waits for it, and fails with
    /// [LogUnavailableException] after `deadline`.
    public List<String> save(
            Path target, long index, SnapshotState.Content content, Deadline deadline)
            throws IOException {
        List<String> names = link(target, index, content, deadline);
        DurableFiles.sync(target.resolve(STATE));
        DurableFiles.syncDirectory(target);
        return names;
    }

    /// The same without a sync.
    public List<String> link(
            Path target, long index, SnapshotState.Content content, Deadline deadline)
            throws IOException {
        try {
            log.awaitStored(index, deadline);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted while waiting for entry " + index);
        }
        EntryHeader last = log.header(index);
        List<String> names = new ArrayList<>(log.read(files -> files.linkTo(target, index + 1)));
        if (log.front().compacted().isPresent()) { // after the segments, so that it reaches them
            Files.createLink(target.resolve(SealedStore.NAME), log.front().file());
            names.add(SealedStore.NAME);
        }
        new SnapshotState(index, last.term(), last.nextOffset(), names.contains(SealedStore.NAME))
                .write(target.resolve(STATE), content);
        names.add(STATE);
        return names;
    }

    /// Reads the snapshot up to `index` in the directory `source`. Returns its state, which the
    /// caller closes.
    ///
    /// If the log does not have that entry, the snapshot's log is checked and staged. It replaces
    /// the log when JRaft truncates the log's front, which it does next. Fails with
    /// [CorruptLogException] if the snapshot is corrupt.
    ///
    /// In either case the log gets the snapshot's compacted part now: see `LogFront`.
    ///
    /// @param names the names of the snapshot's files
    /// @param term the term of the entry at `index`
    public InputStream load(Path source, Collection<String> names, long index, long term)
            throws IOException {
        Path file = source.resolve(STATE);
        SnapshotState state = SnapshotState.read(file);
        if (state.index() != index || state.term() != term) {
            throw new CorruptLogException(
                    "%s: expected a snapshot up to entry %s of term %s, found one up to %s of %s"
                            .formatted(file, index, term, state.index(), state.term()));
        }
        state.requireCompacted(source);
        if (log.term(index) != term) {
            List<String> logs = names.stream().filter(name -> !name.equals(STATE)).toList();

            log.staged().stage(source, logs, index, term, state.nextOffset());
        }
        if (state.isCompacted()) {
            log.front().adopt(log, source.resolve(SealedStore.NAME));
        }
        return SnapshotState.content(file);
    }
}
