package proglog.agent;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.agent.v1.AgentGrpc;
import proglog.agent.v1.AgentGrpc.AgentImplBase;
import proglog.agent.v1.BackupEnds;
import proglog.agent.v1.BackupRequest;
import proglog.agent.v1.BackupResponse;
import proglog.agent.v1.FileBegins;
import proglog.consensus.Consensus;
import proglog.consensus.jraft.NodeFiles;
import proglog.consensus.jraft.SnapshotCheck;
import proglog.logs.v1.LogInfo;
import proglog.security.Action;
import proglog.security.Subject;
import proglog.storage.DurableFiles;

/// Streams a backup while the node keeps serving. Thread-safe.
///
/// The service waits until the node has applied every record acknowledged so far, takes a snapshot,
/// hard-links the snapshot's files into a temporary directory, and sends them. It verifies what it
/// sends, because an older client does not.
final class BackupService extends AgentImplBase {

    private static final Logger logger = LoggerFactory.getLogger(BackupService.class);
    private static final int CHUNK_BYTES = 256 * 1024;
    private static final int TIMEOUT_SECONDS = 60;
    private static final String FOLDER = "backup-";

    private final Consensus<?> consensus;
    private final Path directory;
    private final Optional<NamedBackups> named;

    private BackupService(Consensus<?> consensus, Path directory, Optional<NamedBackups> named) {
        this.consensus = consensus;
        this.directory = directory;
        this.named = named;
    }

    /// Serves backups of `directory`. Deletes temporary directories left by an earlier process.
    static BackupService open(Consensus<?> consensus, Path directory) throws IOException {
        try (var left = Files.newDirectoryStream(directory, FOLDER + "*")) {
            for (Path folder : left) {
                DurableFiles.deleteDirectory(folder);
            }
        }
        return new BackupService(consensus, directory, Optional.empty());
    }

    /// The same service, whose backups also hold the partitions.
    BackupService with(NamedBackups logs) {
        return new BackupService(consensus, directory, Optional.of(logs));
    }

    /// The permission each method needs: a backup contains all records, so it needs `consume`.
    static Map<String, List<Action>> actions() {
        return Map.of(AgentGrpc.getBackupMethod().getFullMethodName(), List.of(Action.CONSUME));
    }

    @Override
    public void backup(BackupRequest request, StreamObserver<BackupResponse> responses) {
        if (consensus.commands().isEmpty()) { // a snapshot of another engine has no records
            throw Status.FAILED_PRECONDITION
                    .withDescription("only nodes with the engine jraft can be backed up")
                    .asRuntimeException();
        }
        var paced =
                FlowControlledResponses.of((ServerCallStreamObserver<BackupResponse>) responses);
        Optional<Subject> caller = Subject.current();
        BackupService own =
                new BackupService(consensus, directory, named.map(NamedBackups::inCall));
        Thread.ofVirtual().name("backup").start(() -> own.respond(request, caller, paced));
    }

    private void respond(
            BackupRequest request,
            Optional<Subject> caller,
            FlowControlledResponses<BackupResponse> responses) {
        try {
            await(consensus.barrier());
            await(consensus.snapshot());
            List<LogInfo> others;
            Path folder = Files.createTempDirectory(directory, FOLDER);
            int files;
            try {
                var _ = new NodeFiles(directory).linkSnapshot(folder);
                others = named.map(logs -> logs.list(request, caller)).orElse(List.of());
                files = send(folder, responses);
            } finally {
                DurableFiles.deleteDirectory(folder);
            }
            files += named.isPresent() ? named.get().send(others, responses) : 0;
            responses.send(
                    BackupResponse.newBuilder()
                            .setEnd(BackupEnds.newBuilder().setFiles(files))
                            .build());
            responses.complete();
        } catch (StatusRuntimeException explained) {
            responses.fail(explained.getStatus());
        } catch (CorruptLogException damage) {
            logger.error("a backup has found corruption: {}", damage.getMessage());
            responses.fail(Status.DATA_LOSS.withDescription(advice(damage)));
        } catch (CommitLogException failure) {
            responses.fail(Status.UNAVAILABLE.withDescription(failure.getMessage()));
        } catch (InterruptedException | InterruptedIOException ended) {
            responses.fail(Status.UNAVAILABLE.withDescription(ended.getMessage()));
        } catch (IOException | RuntimeException failure) {
            logger.error("a backup failed: {}", failure.toString());
            responses.fail(
                    Status.INTERNAL.withDescription(
                            "the node cannot read its files: see its server log, or ask another"
                                    + " node"));
        } catch (TimeoutException _) {
            responses.fail(
                    Status.UNAVAILABLE.withDescription("no snapshot could be taken in time"));
        }
    }

    /// What to tell a user whose backup has failed its check.
    static String advice(CommitLogException damage) {
        return "the node's files are corrupt (%s): take the backup from another node"
                .formatted(damage.getMessage());
    }

    /// Sends the files in `folder`, and returns their number.
    private static int send(Path folder, FlowControlledResponses<BackupResponse> responses)
            throws IOException, InterruptedException {
        SnapshotCheck check = new SnapshotCheck();
        Map<String, Long> sizes = NodeFiles.sizesToCopy(folder);
        for (Map.Entry<String, Long> sized : sizes.entrySet()) {
            String name = sized.getKey();
            long size = sized.getValue();
            responses.send(
                    BackupResponse.newBuilder()
                            .setFile(FileBegins.newBuilder().setName(name).setSize(size))
                            .build());
            try (FileChannel file = FileChannel.open(folder.resolve(name))) {
                check.read(name, size, new ChunkStream(() -> sendChunk(file, size, responses)));
            }
        }
        var _ = check.finish();
        return sizes.size();
    }

    /// Sends the next bytes of `file` before the position `end`, and returns them.
    private static ByteBuffer sendChunk(
            FileChannel file, long end, FlowControlledResponses<BackupResponse> responses)
            throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(end - file.position(), CHUNK_BYTES));
        if (file.read(chunk) <= 0) {
            throw new EOFException("a file has become shorter");
        }
        ByteString content = UnsafeByteOperations.unsafeWrap(chunk.array(), 0, chunk.position());
        try {
            responses.send(BackupResponse.newBuilder().setContent(content).build());
        } catch (InterruptedException ended) {
            throw new InterruptedIOException(ended.getMessage());
        }
        return chunk.flip();
    }

    private static void await(CompletableFuture<?> step)
            throws InterruptedException, TimeoutException {
        try {
            step.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof CommitLogException known) {
                throw known;
            }
            throw new IllegalStateException(failure.getCause());
        }
    }
}
