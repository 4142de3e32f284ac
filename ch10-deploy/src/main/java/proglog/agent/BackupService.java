package proglog.agent;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.agent.v1.AgentGrpc.AgentImplBase;
import proglog.agent.v1.BackupRequest;
import proglog.agent.v1.BackupResponse;
import proglog.consensus.Consensus;
import proglog.security.Subject;
import proglog.storage.DurableFiles;

/// Streams a backup, which is a [proglog.topics.Moment] of all logs, while the node keeps serving.
/// Thread-safe.
final class BackupService extends AgentImplBase {

    private static final Logger logger = LoggerFactory.getLogger(BackupService.class);
    private static final int TIMEOUT_SECONDS = 60;
    private static final String FOLDER = "backup-";

    private final Consensus<?> consensus;
    private final PartitionBackups named;

    private BackupService(Consensus<?> consensus, PartitionBackups named) {
        this.consensus = consensus;
        this.named = named;
    }

    /// Deletes the temporary directories that a backup of an earlier version has left in
    /// `directory`.
    static BackupService open(Consensus<?> consensus, Path directory, PartitionBackups named)
            throws IOException {
        try (var left = Files.newDirectoryStream(directory, FOLDER + "*")) {
            for (Path folder : left) {
                // A user's backup-monday.gz or backup-20270104 lacks the long random number.
                if (String.valueOf(folder.getFileName()).matches(FOLDER + "\\d{15,20}")
                        && Files.isDirectory(folder)) {
                    DurableFiles.deleteDirectory(folder);
                }
            }
        }
        return new BackupService(consensus, named);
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
        BackupService own = new BackupService(consensus, named.inCall());
        Thread.ofVirtual().name("backup").start(() -> own.respond(request, caller, paced));
    }

    private void respond(
            BackupRequest request,
            Optional<Subject> caller,
            FlowControlledResponses<BackupResponse> responses) {
        try {
            await(consensus.barrier());
            BackupSender sender = new BackupSender(responses, BackupParts.SILENCE.dividedBy(5));
            named.send(request, caller, sender);
            sender.complete();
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
