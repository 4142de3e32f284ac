package proglog.agent;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.agent.v1.AgentGrpc;
import proglog.agent.v1.AgentGrpc.AgentImplBase;
import proglog.agent.v1.BackupEnds;
import proglog.agent.v1.BackupRequest;
import proglog.agent.v1.BackupResponse;
import proglog.agent.v1.FileBegins;
import proglog.consensus.Consensus;
import proglog.consensus.jraft.NodeFiles;
import proglog.security.Action;
import proglog.storage.DurableFiles;

/// Streams a backup while the node keeps serving. For many threads.
///
/// It waits until the node has applied every record acknowledged so far, takes a snapshot,
/// hard-links the snapshot's files into a temporary directory, and sends them.
final class BackupService extends AgentImplBase {

    private static final Logger logger = LoggerFactory.getLogger(BackupService.class);
    private static final int CHUNK_BYTES = 256 * 1024;
    private static final int TIMEOUT_SECONDS = 60;
    private static final String FOLDER = "backup-";

    private final Consensus<?> consensus;
    private final Path directory;

    private BackupService(Consensus<?> consensus, Path directory) {
        this.consensus = consensus;
        this.directory = directory;
    }

    /// Serves backups of `directory`. Deletes temporary directories left by an earlier process.
    static BackupService open(Consensus<?> consensus, Path directory) throws IOException {
        try (var left = Files.newDirectoryStream(directory, FOLDER + "*")) {
            for (Path folder : left) {
                DurableFiles.deleteDirectory(folder);
            }
        }
        return new BackupService(consensus, directory);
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
        Thread.ofVirtual().name("backup").start(() -> answer(paced));
    }

    private void answer(FlowControlledResponses<BackupResponse> responses) {
        try {
            await(consensus.barrier());
            await(consensus.snapshot());
            Path folder = Files.createTempDirectory(directory, FOLDER);
            List<String> names;
            try {
                names = new NodeFiles(directory).linkSnapshot(folder);
                send(folder, names, responses);
            } finally {
                DurableFiles.deleteDirectory(folder);
            }
            responses.send(
                    BackupResponse.newBuilder()
                            .setEnd(BackupEnds.newBuilder().setFiles(names.size()))
                            .build());
            responses.complete();
        } catch (CommitLogException failure) {
            responses.fail(Status.UNAVAILABLE.withDescription(failure.getMessage()));
        } catch (IOException failure) {
            logger.error("a backup failed: {}", failure.toString());
            responses.fail(Status.INTERNAL.withDescription("the files cannot be read"));
        } catch (InterruptedException | TimeoutException _) {
            responses.fail(
                    Status.UNAVAILABLE.withDescription("no snapshot could be taken in time"));
        }
    }

    private static void send(
            Path folder, List<String> names, FlowControlledResponses<BackupResponse> responses)
            throws IOException, InterruptedException {
        for (String name : names) {
            // Appends made since then belong to the next backup.
            long size = Files.size(folder.resolve(name));
            responses.send(
                    BackupResponse.newBuilder()
                            .setFile(FileBegins.newBuilder().setName(name).setSize(size))
                            .build());
            try (InputStream file = Files.newInputStream(folder.resolve(name))) {
                for (long left = size; left > 0; ) {
                    byte[] chunk = file.readNBytes((int) Math.min(left, CHUNK_BYTES));
                    if (chunk.length == 0) { // the log has cut off the zeros after its records
                        chunk = new byte[(int) Math.min(left, CHUNK_BYTES)];
                    }
                    left -= chunk.length;
                    responses.send(
                            BackupResponse.newBuilder()
                                    .setContent(UnsafeByteOperations.unsafeWrap(chunk))
                                    .build());
                }
            }
        }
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
