package proglog.consensus.jraft.snapshots;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import proglog.CorruptLogException;
import proglog.consensus.jraft.log.LogEnd;
import proglog.consensus.jraft.log.LogFiles;
import proglog.consensus.jraft.log.StoreName;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;
import proglog.storage.SealedStore;

/// The hard links of a node's snapshots to its segments. Thread-safe.
///
/// A link keeps a segment on the disk after retention has deleted it. A snapshot needs no more of
/// the log than the log has, so the link is deleted, too, unless a follower is fetching it.
public final class SnapshotLinks {

    private final Path snapshots;
    private final Consumer<CorruptLogException> onDamage;
    private final Set<SnapshotTransfer> transfers = ConcurrentHashMap.newKeySet();
    private final Set<SnapshotSource> interrupted = ConcurrentHashMap.newKeySet();
    private final ReentrantLock changing = new ReentrantLock();

    /// @param snapshots the directory with a directory for each snapshot
    /// @param onDamage is told if a segment cannot be sent because it is corrupt
    public SnapshotLinks(Path snapshots, Consumer<CorruptLogException> onDamage) {
        this.onDamage = onDamage;
        this.snapshots = snapshots;
    }

    /// Begins to send the snapshot in `folder`, whose files are in `table`.
    SnapshotTransfer beginTransfer(Path folder, LocalSnapshotMetaTable table) {
        changing.lock();
        try {
            addStores(folder, table);
            removeMissing(folder, table);
            SnapshotTransfer transfer = new SnapshotTransfer(folder, table, onDamage);
            transfers.add(transfer);
            return transfer;
        } finally {
            changing.unlock();
        }
    }

    // The copy of a cut segment may have been linked since JRaft read `table`.
    private static void addStores(Path folder, LocalSnapshotMetaTable table) {
        String[] names = Objects.requireNonNullElse(folder.toFile().list(), new String[0]);
        for (StoreName store : StoreName.among(List.of(names))) {
            table.addFile(store.name(), LocalFileMeta.getDefaultInstance());
        }
    }

    void endTransfer(SnapshotTransfer transfer) {
        transfers.remove(transfer);
    }

    /// The snapshots that JRaft has closed, and that a follower still fetches.
    public Set<SnapshotSource> interrupted() {
        return interrupted;
    }

    /// Runs `closing` while no link is deleted. JRaft deletes a snapshot when it closes a writer or
    /// a reader, and gives up if a file disappears meanwhile.
    public void close(Closeable closing) throws IOException {
        changing.lock();
        try {
            closing.close();
        } finally {
            changing.unlock();
        }
    }

    /// Deletes the links to segments that end before the entry at `index`.
    public void unlinkBefore(long index) throws IOException {
        if (index <= LogEnd.START.nextIndex()) {
            return;
        }
        List<Path> folders;
        try (Stream<Path> listed = Files.list(snapshots)) {
            folders = listed.filter(SnapshotLinks::isSnapshot).toList();
        }
        for (Path folder : folders) {
            changing.lock();
            try {
                if (Files.notExists(folder.resolve(SealedStore.NAME))
                        && transfers.stream()
                                .noneMatch(one -> one.advances() && one.isOf(folder))) {
                    unlink(folder, index);
                    linkTail(folder, index);
                }
            } catch (NoSuchFileException _) {
                // a new snapshot has replaced it
            } finally {
                changing.unlock();
            }
        }
    }

    private static boolean isSnapshot(Path path) {
        return String.valueOf(path.getFileName()).startsWith(Snapshot.JRAFT_SNAPSHOT_PREFIX)
                && Files.isDirectory(path);
    }

    // Oldest first, and an index before its store: what is left is a log at any moment. JRaft's
    // list of the files comes last, because writing it needs room.
    private static void unlink(Path folder, long index) throws IOException {
        List<StoreName> stores = StoreName.in(folder);
        int count = 0;
        while (count + 1 < stores.size() && stores.get(count + 1).base() <= index) {
            Files.deleteIfExists(folder.resolve(stores.get(count).index()));
            Files.deleteIfExists(folder.resolve(stores.get(count).name()));
            count++;
        }
        LocalSnapshotMetaTable table = unsyncedTable();
        String list = folder.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE).toString();
        if (count > 0 && Files.exists(Path.of(list)) && table.loadFromFile(list)) {
            removeMissing(folder, table);
            save(table, folder);
        }
    }

    // Retention has cut the log's first segment, which now begins at `index`. The copy replaces the
    // whole segment here, too. What is left after a crash is a log, and the next call goes on.
    private void linkTail(Path folder, long index) throws IOException {
        Path log = LogFiles.current(snapshots.resolveSibling(""));
        List<StoreName> linked = StoreName.in(folder);
        if (linked.isEmpty() || linked.getFirst().base() == index) {
            return;
        }
        List<StoreName> stores = StoreName.in(log);
        if (stores.size() < 2
                || stores.getFirst().base() != index
                || !linked.contains(stores.get(1))
                || !Files.isSameFile(
                        folder.resolve(stores.get(1).name()), log.resolve(stores.get(1).name()))) {
            return; // the snapshot has the segments of another node
        }
        unlink(folder, stores.get(1).base());
        link(folder, log, stores.getFirst().name());
    }

    private static void link(Path folder, Path log, String tail) throws IOException {
        LocalSnapshotMetaTable table = unsyncedTable();
        String list = folder.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE).toString();
        if (Files.exists(Path.of(list)) && table.loadFromFile(list)) {
            table.addFile(tail, LocalFileMeta.getDefaultInstance());
            save(table, folder);
        }
        Files.createLink(folder.resolve(tail), log.resolve(tail)); // a missing index is rebuilt
    }

    // If its rename is rejected, JRaft deletes the old file first, and then the new one. So it only
    // gets to write under another name, and without syncs.
    private static void save(LocalSnapshotMetaTable table, Path folder) throws IOException {
        Path draft = folder.resolve("list.tmp");
        PortableFiles.retry(() -> table.saveToFile(draft.toString()));
        DurableFiles.sync(draft);
        DurableFiles.rename(draft, folder.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE));
    }

    private static LocalSnapshotMetaTable unsyncedTable() {
        RaftOptions options = new RaftOptions();
        options.setSync(false);
        return new LocalSnapshotMetaTable(options);
    }

    private static void removeMissing(Path folder, LocalSnapshotMetaTable table) {
        List.copyOf(table.listFiles()).stream()
                .filter(name -> Files.notExists(folder.resolve(name)))
                .forEach(table::removeFile);
    }
}
