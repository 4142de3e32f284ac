package proglog.consensus.jraft;

import static com.alipay.sofa.jraft.storage.snapshot.Snapshot.JRAFT_SNAPSHOT_META_FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import com.alipay.sofa.jraft.util.Endpoint;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.RaftLogSettings;
import proglog.consensus.jraft.log.StoreName;
import proglog.consensus.jraft.snapshots.SnapshotCheck;
import proglog.consensus.jraft.snapshots.SnapshotFiles;
import proglog.consensus.jraft.snapshots.SnapshotLinks;
import proglog.consensus.jraft.snapshots.SnapshotTransfer;
import proglog.consensus.jraft.snapshots.Transfers;
import proglog.storage.SegmentedLogConfig;

/// A copy of a snapshot is whole while the log goes on, and one that is not is refused.
final class SnapshotCopyTest {

    private static final int INDEX = 450;
    private static final SnapshotMeta META =
            SnapshotMeta.newBuilder().setLastIncludedIndex(INDEX).setLastIncludedTerm(3).build();

    private final Path root;
    private final Path snapshot;
    private final RaftLog log;
    private final LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
    private final List<CorruptLogException> damage = new ArrayList<>();
    private final SnapshotLinks links;
    private final List<String> names;
    private final String first;
    private final String last;
    private final int lastBytes; // when the snapshot was taken

    SnapshotCopyTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.snapshot = Files.createDirectories(root.resolve("snapshots/snapshot_" + INDEX));
        this.links = new SnapshotLinks(root.resolve("snapshots"), damage::add);
        this.log =
                Logs.open(
                        root,
                        new RaftLogSettings(30_000, Long.MAX_VALUE, SegmentedLogConfig.FOREVER));
        for (int i = 0; i < INDEX / 10; i++) {
            Logs.append(log, 3, 10);
        }
        this.names = new SnapshotFiles(log).save(snapshot, INDEX, _ -> {}, Deadline.never());
        this.first = StoreName.among(names).getFirst().name();
        this.last = StoreName.among(names).getLast().name();
        this.lastBytes = (int) log.segments().getLast().bytes();
        table.setMeta(META);
        names.forEach(name -> table.addFile(name, LocalFileMeta.getDefaultInstance()));
        table.saveToFile(snapshot.resolve(JRAFT_SNAPSHOT_META_FILE).toString());
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void theLastStoreIsSentUpToTheSnapshotsEntry() throws Exception {
        SnapshotTransfer transfer = Transfers.begin(links, snapshot, table);
        Logs.append(log, 3, 10);

        byte[] sent = fetch(transfer, last);

        assertThat(sent)
                .isEqualTo(Arrays.copyOf(Files.readAllBytes(snapshot.resolve(last)), lastBytes));
        assertThat(NodeFiles.sizesToCopy(snapshot)).containsEntry(last, (long) lastBytes);
    }

    @Test
    void aDamagedStoreIsNotSent() throws IOException {
        write(flipped(copy(), first, 500), snapshot);

        assertThatThrownBy(() -> fetch(Transfers.begin(links, snapshot, table), first))
                .isInstanceOf(IOException.class);
        assertThat(damage).singleElement().asString().contains(first + ", position 32");
    }

    @Test
    void aCopyWithAHoleAfterTheEntryIsInstalled() throws IOException {
        Logs.append(log, 3, 1);
        Logs.append(log, 3, 1);
        Map<String, byte[]> files = copy();
        Arrays.fill(files.getOrDefault(last, new byte[0]), lastBytes, lastBytes + 100, (byte) 0);
        Path received = write(files, Files.createDirectory(root.resolve("received")));

        assertThat(check(files)).isEqualTo(new OffsetRange(0, INDEX));
        try (RaftLog empty = Logs.open(root.resolve("empty"))) {
            new SnapshotFiles(empty).load(received, names, INDEX, 3).close();
            assertThat(empty.staged().install(INDEX)).isTrue();
            assertThat(empty.nextOffset()).isEqualTo(INDEX);
        }
    }

    @Test
    void aLogCanBeReadWhileOneThatBeginsLaterReplacesIt() throws Exception {
        SequencedMap<String, byte[]> files = copy();
        files.keySet().removeIf(name -> name.startsWith(first.substring(0, first.indexOf('.'))));
        Path received = write(files, Files.createDirectory(root.resolve("received")));

        try (RaftLog empty = Logs.open(root.resolve("empty"))) {
            new SnapshotFiles(empty).load(received, List.copyOf(files.keySet()), INDEX, 3).close();
            var installing = new FutureTask<>(() -> empty.staged().install(INDEX));
            Thread installer = Thread.ofPlatform().start(installing);
            try {
                while (!installing.isDone()) {
                    assertThat(empty.term(1)).isZero();
                }
            } finally {
                installer.join();
            }
            assertThat(installing.get()).isTrue();
            assertThat(empty.firstIndex()).isGreaterThan(1);
        }
    }

    @Test
    void aChangedByteOrAMissingFileFailsTheCheckInAnyOrder() throws IOException {
        for (boolean isReversed : List.of(false, true)) {
            SequencedMap<String, byte[]> whole = copy();
            Map<String, byte[]> files = isReversed ? whole.reversed() : whole;
            assertThat(check(files)).isEqualTo(new OffsetRange(0, INDEX));

            for (String name : List.of("state", first, last)) {
                int size = name.equals(last) ? lastBytes : (int) Files.size(snapshot.resolve(name));
                for (int at = size - 1; at >= 0; at -= at < 100 ? 1 : 997) {
                    Map<String, byte[]> changed = flipped(files, name, at);
                    assertThatThrownBy(() -> check(changed), "%s, byte %s", name, at)
                            .isInstanceOf(CommitLogException.class);
                }
                Map<String, byte[]> fewer = new LinkedHashMap<>(files);
                fewer.remove(name);
                assertThatThrownBy(() -> check(fewer)).isInstanceOf(CorruptLogException.class);
            }
        }
    }

    @Test
    void aReceivedSnapshotIsKeptOnlyIfItIsWhole() throws IOException {
        Path folder = Files.createDirectory(root.resolve("other"));
        JRaftSnapshotStorage storage = storage(folder);

        receive(storage, flipped(copy(), first, 500));
        assertThat(folder).isEmptyDirectory();

        receive(storage, copy());
        assertThat(storage.getLastSnapshotIndex()).isEqualTo(INDEX);
    }

    @Test
    void linksToDeletedSegmentsStayOnlyWhileTheyAreSent() throws IOException {
        SnapshotTransfer transfer = Transfers.begin(links, snapshot, table);
        links.unlinkBefore(INDEX);
        assertThat(snapshot.resolve(first)).exists();

        Transfers.end(links, transfer);
        links.unlinkBefore(INDEX);

        assertThat(StoreName.in(snapshot)).containsExactly(new StoreName(last));
        assertThat(check(copy()).first()).isEqualTo(new StoreName(last).base() - 1);
    }

    @Test
    void aDownloadGoesOnWhereItWasInterrupted() throws Exception {
        JRaftSnapshotStorage storage = storage(Files.createDirectory(root.resolve("other")));
        List<GetFileRequest> requests = new ArrayList<>();
        List<GetFileRequest> served = new ArrayList<>();

        SnapshotDownload download =
                download(
                        storage,
                        (request, callback) -> {
                            requests.add(request);
                            if (requests.size() >= 4 && requests.size() < 8) {
                                callback.complete(null, new IOException("the connection broke"));
                            } else {
                                served.add(request);
                                serve(request, callback);
                            }
                        });

        assertThat(download.isOk()).as("%s", download).isTrue();
        assertThat(served).doesNotHaveDuplicates().hasSize(requests.size() - 4);
        assertThat(storage.getLastSnapshotIndex()).isEqualTo(INDEX);
    }

    @Test
    void aDownloadEndsAtOnceWhenTheLeaderHasWithdrawnTheSnapshot() throws Exception {
        Path folder = Files.createDirectory(root.resolve("other"));
        AtomicInteger requests = new AtomicInteger();

        SnapshotDownload download =
                download(
                        storage(folder),
                        (request, callback) -> {
                            if (requests.incrementAndGet() == 3) {
                                FileService.getInstance().removeReader(request.getReaderId());
                            }
                            serve(request, callback);
                        });

        assertThat(download.getErrorMsg()).isEqualTo("the leader has withdrawn it");
        assertThat(download.getRaftError()).isNotEqualTo(RaftError.EIO);
        assertThat(requests).hasValue(3);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aCancelledDownloadWaitsForNoResponse() throws Exception {
        var download = new SnapshotDownload((_, _) -> {}, 1, storage(root.resolve("other")));
        download.start();

        download.cancel();

        download.join();
        assertThat(download.getErrorMsg()).isEqualTo("the download was cancelled");
    }

    private JRaftSnapshotStorage storage(Path folder) {
        return new JRaftSnapshotStorage(
                folder,
                new RaftOptions(),
                new Endpoint(),
                links,
                (copy, names) -> SnapshotCheck.of(copy, names, (_, _) -> {}),
                () -> false);
    }

    private SnapshotDownload download(JRaftSnapshotStorage storage, SnapshotDownload.Leader leader)
            throws InterruptedException {
        long id = FileService.getInstance().addReader(Transfers.begin(links, snapshot, table));
        SnapshotDownload download = new SnapshotDownload(leader, id, storage);
        download.start();
        download.join();
        FileService.getInstance().removeReader(id);
        return download;
    }

    private static void serve(GetFileRequest request, InvokeCallback callback) {
        callback.complete(FileService.getInstance().handleGetFile(request, null), null);
    }

    private void receive(JRaftSnapshotStorage storage, Map<String, byte[]> files)
            throws IOException {
        try (LocalSnapshotWriter writer = storage.create(true)) {
            write(files, Path.of(writer.getPath()));
            names.forEach(writer::addFile);
            writer.saveMeta(META);
        }
    }

    private static byte[] fetch(SnapshotTransfer transfer, String name)
            throws IOException, RetryAgainException {
        ByteArrayOutputStream got = new ByteArrayOutputStream();
        for (int read = 0; read != SnapshotTransfer.EOF; ) {
            ByteBufferCollector piece = ByteBufferCollector.allocate(0);
            read = transfer.readFile(piece, name, got.size(), 4096);
            ByteBuffer bytes = piece.getBuffer();
            got.write(bytes.array(), bytes.arrayOffset(), bytes.position());
        }
        return got.toByteArray();
    }

    private SequencedMap<String, byte[]> copy() throws IOException {
        SequencedMap<String, byte[]> files = new LinkedHashMap<>();
        for (String name : NodeFiles.sizesToCopy(snapshot).keySet()) {
            files.put(name, Files.readAllBytes(snapshot.resolve(name)));
        }
        return files;
    }

    private static Map<String, byte[]> flipped(Map<String, byte[]> files, String name, int at) {
        Map<String, byte[]> changed = new LinkedHashMap<>(files);
        byte[] bytes = files.getOrDefault(name, new byte[0]).clone();
        bytes[at] ^= 1;
        changed.put(name, bytes);
        return changed;
    }

    private static Path write(Map<String, byte[]> files, Path folder) throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue());
        }
        return folder;
    }

    private static OffsetRange check(Map<String, byte[]> files) throws IOException {
        SnapshotCheck check = new SnapshotCheck();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            byte[] bytes = file.getValue();
            check.read(file.getKey(), bytes.length, new ByteArrayInputStream(bytes));
        }
        return check.finish();
    }
}
