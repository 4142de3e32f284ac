package proglog.consensus.jraft;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.consensus.jraft.rpc.CallResult;

/// A follower's download of the leader's snapshot, on a thread of its own. Thread-safe; its status
/// is valid after [#join].
///
/// It takes the place of JRaft's copier, which starts all over after three failed calls, and after
/// a failure still tries each other file for two seconds. This one asks for a piece until the
/// leader is back, for a minute at most, and ends at the first failure that no retry can fix.
final class SnapshotDownload extends SnapshotCopier {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int PIECE_BYTES = 1024 * 1024;
    private static final Pattern FILE_NAME = Pattern.compile("[\\w-][\\w.-]*");

    /// The node that offers the snapshot.
    interface Leader {

        /// Sends `request`, and calls `callback` once, after a timeout at the latest.
        void fetch(GetFileRequest request, InvokeCallback callback);
    }

    private final Leader leader;
    private final long readerId;
    private final JRaftSnapshotStorage storage;
    private final BlockingQueue<CallResult> results = new LinkedBlockingQueue<>();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("raft-download").unstarted(this::run);
    private volatile boolean isCancelled; // set once, by any thread
    private volatile @Nullable SnapshotReader received; // set once, by the thread

    /// @param readerId the leader's name for the snapshot
    SnapshotDownload(Leader leader, long readerId, JRaftSnapshotStorage storage) {
        this.leader = leader;
        this.readerId = readerId;
        this.storage = storage;
    }

    @Override
    public void start() {
        thread.start();
    }

    private void run() {
        try {
            LocalSnapshotMetaTable table = fetchTable();
            try (LocalSnapshotWriter writer = storage.create(true)) {
                write(table, writer);
            }
            received = storage.openReceived();
        } catch (IOException | RuntimeException failure) {
            String why = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
            setError(RaftError.EINTERNAL, "%s", why); // on EIO, JRaft would stop the node
            if (!isCancelled) {
                storage.notReceived(why);
            }
        }
    }

    private LocalSnapshotMetaTable fetchTable() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        fetch(Snapshot.JRAFT_SNAPSHOT_META_FILE, Integer.MAX_VALUE, bytes);
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
        if (!table.loadFromIoBufferAsRemote(ByteBuffer.wrap(bytes.toByteArray()))
                || !table.hasMeta()
                || !table.listFiles().stream().allMatch(FILE_NAME.asMatchPredicate())) {
            throw new IOException("its list of files is invalid");
        }
        return table;
    }

    // A writer with an error deletes its files when it is closed.
    private void write(LocalSnapshotMetaTable table, LocalSnapshotWriter writer)
            throws IOException {
        if (!writer.isOk()) {
            throw new IOException(writer.getErrorMsg());
        }
        try {
            for (String name : table.listFiles()) {
                try (var file = new FileOutputStream(Path.of(writer.getPath(), name).toFile())) {
                    fetch(name, PIECE_BYTES, file);
                    file.getFD().sync();
                }
                writer.addFile(name, table.getFileMeta(name));
            }
            writer.saveMeta(table.getMeta());
            if (!writer.sync()) {
                throw new IOException("its list of files was not written");
            }
        } catch (IOException | RuntimeException failure) {
            writer.setError(RaftError.EINTERNAL, "%s", failure.toString());
            throw failure;
        }
    }

    private void fetch(String name, int pieceBytes, OutputStream target) throws IOException {
        GetFileRequest.Builder request =
                GetFileRequest.newBuilder()
                        .setReaderId(readerId)
                        .setFilename(name)
                        .setOffset(0)
                        .setCount(pieceBytes)
                        .setReadPartly(true);
        GetFileResponse piece;
        do {
            piece = fetchPiece(request.build());
            piece.getData().writeTo(target);
            request.setOffset(request.getOffset() + piece.getData().size());
        } while (!piece.getEof());
    }

    private GetFileResponse fetchPiece(GetFileRequest request) throws IOException {
        Deadline deadline = Deadline.after(PATIENCE);
        do {
            Object response = call(request).response();
            if (response instanceof GetFileResponse piece) {
                if (!piece.hasErrorResponse()) {
                    return piece;
                }
                response = piece.getErrorResponse();
            }
            if (response instanceof ErrorResponse error
                    && error.getErrorCode() != RaftError.EBUSY.getNumber()) {
                throw new IOException(
                        error.getErrorCode() == RaftError.ENOENT.getNumber()
                                ? "the leader has withdrawn it"
                                : error.getErrorMsg());
            }
        } while (deadline.pause(PAUSE));
        throw new IOException("the leader does not respond");
    }

    private CallResult call(GetFileRequest request) throws IOException {
        leader.fetch(
                request, (response, failure) -> results.add(new CallResult(response, failure)));
        try {
            CallResult result = results.take();
            if (!isCancelled) {
                return result;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new IOException("the download was cancelled");
    }

    /// Does not wait, and has no effect once all files are there.
    @Override
    public void cancel() {
        isCancelled = true;
        results.add(new CallResult(null, null));
    }

    @Override
    public void join() throws InterruptedException {
        thread.join();
    }

    @Override
    public @Nullable SnapshotReader getReader() {
        return received;
    }

    @Override
    public void close() {
        cancel();
    }
}
