package proglog.consensus.jraft.snapshots;

import static com.alipay.sofa.jraft.storage.snapshot.Snapshot.JRAFT_SNAPSHOT_META_FILE;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import proglog.Bytes;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.StoreName;
import proglog.storage.SealedStore;

/// A snapshot of a stopped node. The node's log has 30 entries of term 3 with one record each, in
/// segments that begin at 1, 11 and 21.
public record SavedSnapshot(Path directory, long index) {

    public static SavedSnapshot take(Path node, long index) throws IOException {
        Path directory = Files.createDirectories(node.resolve("snapshots/snapshot_" + index));
        try (RaftLog log = Logs.open(node)) {
            Logs.append(log, 3, 10);
            log.files().roll();
            Logs.append(log, 3, 10);
            log.files().roll();
            Logs.append(log, 3, 10);
            new SnapshotFiles(log).save(directory, index, _ -> {}, Deadline.never());
        }
        SavedSnapshot snapshot = new SavedSnapshot(directory, index);
        snapshot.writeList(index, 3);
        return snapshot;
    }

    public static String store(long base) {
        String digits = Long.toString(base);
        return "0".repeat(20 - digits.length()) + digits + ".store";
    }

    public static SnapshotMeta meta(long index, long term) {
        return SnapshotMeta.newBuilder()
                .setLastIncludedIndex(index)
                .setLastIncludedTerm(term)
                .build();
    }

    public static void writeCompacted(Path directory, OffsetRange offsets) throws IOException {
        Path file = directory.resolve(SealedStore.NAME);
        Files.deleteIfExists(file);
        try (SealedStore.Writer writer = SealedStore.Writer.create(file)) {
            writer.seal(offsets, Bytes.wrap(new byte[1]));
        }
    }

    /// The names of the files, in order, without JRaft's list of them.
    public List<String> names() throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !name.equals(JRAFT_SNAPSHOT_META_FILE))
                    .sorted()
                    .toList();
        }
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    LocalSnapshotMetaTable table() throws IOException {
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
        table.setMeta(meta(index, 3));
        names().forEach(name -> table.addFile(name, LocalFileMeta.getDefaultInstance()));
        return table;
    }

    public void writeList(long lastIndex, long term) throws IOException {
        LocalSnapshotMetaTable table = table();
        table.setMeta(meta(lastIndex, term));
        table.saveToFile(file(JRAFT_SNAPSHOT_META_FILE).toString());
    }

    public void writeState(SnapshotState state) throws IOException {
        state.write(file(SnapshotState.FILE), _ -> {});
    }

    /// Gives the snapshot a compacted part that covers `offsets`.
    public void compact(OffsetRange offsets) throws IOException {
        writeCompacted(directory, offsets);
        writeState(new SnapshotState(index, 3, index, true));
    }

    public void deleteSegment(long base) throws IOException {
        Files.delete(file(store(base)));
        Files.deleteIfExists(file(new StoreName(store(base)).index()));
    }

    /// Changes a byte in the middle of a file. The node's log shares the stores.
    public void corrupt(String name) throws IOException {
        byte[] bytes = Files.readAllBytes(file(name));
        bytes[bytes.length / 2] ^= 1;
        Files.write(file(name), bytes);
    }
}
