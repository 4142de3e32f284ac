package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.jraft.rpc.Offers;
import proglog.consensus.jraft.snapshots.DownloadProgress;
import proglog.consensus.jraft.snapshots.SavedSnapshot;
import proglog.consensus.jraft.snapshots.SnapshotLinks;
import proglog.consensus.jraft.snapshots.Transfers;

/// A snapshot can be fetched while it is open, and afterwards while a download goes on.
final class SnapshotSourceTest {

    private static final String STATE = "the state of the node";

    private final Path root;
    private final SnapshotLinks links;
    private final JRaftSnapshotStorage storage;
    private final Path snapshot;

    SnapshotSourceTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.links = new SnapshotLinks(root.resolve("leader"), _ -> {});
        this.storage = storage("leader", () -> false);
        this.snapshot = root.resolve("leader/snapshot_5");
        save(5);
    }

    @Test
    void listsOnlyTheFilesThatStillExist() throws IOException {
        try (SnapshotReader source = open()) {
            Files.delete(snapshot.resolve("other"));

            assertThat(source.listFiles()).containsExactly("state");
            assertThat(source.getFileMeta("state")).isEqualTo(LocalFileMeta.getDefaultInstance());
        }
    }

    @Test
    void hasOneUriUntilItIsClosed() throws IOException {
        String uri;
        try (SnapshotReader source = open()) {
            uri = source.generateURIForCopy();

            assertThat(source.generateURIForCopy())
                    .isEqualTo("remote://127.0.0.1:0/" + Transfers.readerId(uri));
        }

        assertThat(fetch(uri))
                .isInstanceOfSatisfying(
                        ErrorResponse.class,
                        error ->
                                assertThat(error.getErrorCode())
                                        .isEqualTo(RaftError.ENOENT.getNumber()));
    }

    @Test
    void isDeletedOnceItIsReplacedAndClosed() throws IOException {
        SnapshotReader source = open();
        save(6);
        assertThat(snapshot).exists();

        source.close();

        assertThat(snapshot).doesNotExist();
    }

    @Test
    void keepsNoDeletedSegmentOnceItIsClosed() throws IOException {
        Path first = Files.createFile(snapshot.resolve(SavedSnapshot.store(1)));
        Files.createFile(snapshot.resolve(SavedSnapshot.store(3)));
        try (SnapshotReader source = open()) {
            source.generateURIForCopy();
        }

        links.unlinkBefore(3);

        assertThat(first).doesNotExist();
    }

    @Test
    void outlastsANewerSnapshotUntilItsDownloadEnds() throws Exception {
        SnapshotReader source = open();
        String uri = source.generateURIForCopy();
        DownloadProgress download = Offers.begin(uri, SavedSnapshot.meta(5, 3));
        fetch(uri);
        save(6);

        source.close();

        try (SnapshotReader again = open()) {
            assertThat(again.load().getLastIncludedIndex()).isEqualTo(5);
        }
        fetch(uri);
        assertThat(download.bytes()).isEqualTo(2);

        download.end();
        Deadline deadline = Deadline.after(Duration.ofSeconds(20));
        assertThat(deadline.poll(Duration.ofMillis(5), () -> Files.notExists(snapshot))).isTrue();
    }

    @Test
    void reachesAFollowerInSmallPieces() throws Exception {
        try (SnapshotReader source = open()) {
            String uri = source.generateURIForCopy();
            DownloadProgress progress = Offers.begin(uri, SavedSnapshot.meta(5, 3));
            var download =
                    new SnapshotDownload(
                            SnapshotSourceTest::serveFourBytes,
                            Transfers.readerId(uri),
                            storage("follower", () -> false));

            download.start();
            download.join();
            progress.end();

            try (SnapshotReader received = Objects.requireNonNull(download.getReader())) {
                assertThat(received.load()).isEqualTo(SavedSnapshot.meta(5, 3));
                assertThat(Path.of(received.getPath(), "state")).hasContent(STATE);
            }
        }
    }

    @Test
    void doesNotReachAFollowerThatHasClosedItsDownload() throws Exception {
        try (SnapshotReader source = open()) {
            var download =
                    new SnapshotDownload(
                            SnapshotSourceTest::serveFourBytes,
                            Transfers.readerId(source.generateURIForCopy()),
                            storage("follower", () -> false));

            download.close();
            download.start();
            download.join();

            assertThat(download.getErrorMsg()).isEqualTo("the download was cancelled");
        }
    }

    @Test
    void isNotFetchedByAFollowerThatInstallsAnotherOrCannotReadItsLog() throws IOException {
        JRaftSnapshotStorage installing = storage("installing", () -> true);
        JRaftSnapshotStorage failing =
                storage(
                        "failing",
                        () -> {
                            throw new LogUnavailableException("the log is closed");
                        });
        try (SnapshotReader source = open()) {
            String uri = source.generateURIForCopy();

            assertThat(installing.startToCopyFrom(uri, new SnapshotCopierOptions())).isNull();
            assertThat(failing.startToCopyFrom(uri, new SnapshotCopierOptions())).isNull();
        }
    }

    @Test
    void isNotFetchedFromAnInvalidUri() {
        assertThat(storage.startToCopyFrom("invalid", new SnapshotCopierOptions())).isNull();
    }

    private JRaftSnapshotStorage storage(String node, BooleanSupplier isInstalling) {
        return new JRaftSnapshotStorage(
                root.resolve(node),
                new RaftOptions(),
                new Endpoint("127.0.0.1", 0),
                links,
                (_, _) -> {},
                isInstalling);
    }

    private void save(long index) throws IOException {
        try (LocalSnapshotWriter writer = storage.create(true)) {
            for (String name : List.of("state", "other")) {
                Files.writeString(Path.of(writer.getPath(), name), STATE);
                writer.addFile(name);
            }
            writer.saveMeta(SavedSnapshot.meta(index, 3));
        }
    }

    private SnapshotReader open() {
        return Objects.requireNonNull(storage.open());
    }

    /// Asks for the first byte of the state.
    private static Message fetch(String uri) {
        GetFileRequest request =
                GetFileRequest.newBuilder()
                        .setReaderId(Transfers.readerId(uri))
                        .setFilename("state")
                        .setOffset(0)
                        .setCount(1)
                        .build();
        return FileService.getInstance().handleGetFile(request, null);
    }

    private static void serveFourBytes(GetFileRequest request, InvokeCallback callback) {
        GetFileRequest small = request.toBuilder().setCount(4).build();
        callback.complete(FileService.getInstance().handleGetFile(small, null), null);
    }
}
