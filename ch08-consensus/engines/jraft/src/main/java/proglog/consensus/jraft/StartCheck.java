package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import proglog.CorruptLogException;
import proglog.consensus.CommandLog;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.snapshots.SnapshotCheck;
import proglog.consensus.jraft.snapshots.SnapshotDirectory;
import proglog.consensus.jraft.snapshots.SnapshotState;

/// Reads all that a starting node will apply: its last snapshot, and the entries after it. So
/// corruption fails the start, before the node takes part and while its files can be set aside.
final class StartCheck {

    private StartCheck() {}

    /// Fails with [CorruptLogException] if the node in `directory` could not apply its `log`.
    static void requireSound(Path directory, RaftLog log) throws IOException {
        Optional<Path> snapshot = SnapshotDirectory.of(directory).last();
        long covered = snapshot.isPresent() ? lastIndex(snapshot.get(), log) : 0;
        long first = Math.max(covered + 1, log.firstIndex());
        try (CommandLog.Entries entries = log.from(first)) {
            for (long index = first; index < log.nextIndex(); index++) {
                var _ = entries.next();
            }
        }
    }

    private static long lastIndex(Path snapshot, RaftLog log) throws IOException {
        SnapshotState state = SnapshotState.read(snapshot.resolve(SnapshotState.FILE));
        state.requireCompacted(snapshot);
        Path list = snapshot.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
        SnapshotMeta meta = SnapshotCheck.meta(Files.readAllBytes(list));
        if (meta.getLastIncludedIndex() != state.index()
                || meta.getLastIncludedTerm() != state.term()) {
            throw new CorruptLogException(
                    "%s: expected entry %s of term %s, found another"
                            .formatted(list, state.index(), state.term()));
        }
        long term = log.term(state.index());
        if (term != 0 && term != state.term()) {
            var _ = log.entry(state.index()); // the checksum tells another entry from corruption
        }
        return state.index();
    }
}
