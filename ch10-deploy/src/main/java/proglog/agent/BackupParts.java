package proglog.agent;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import proglog.agent.v1.AgentGrpc;
import proglog.agent.v1.BackupRequest;
import proglog.agent.v1.BackupResponse;

/// The parts of a backup, as a node sends them. A slow node may take any time, but not a silent
/// one. Not thread-safe.
final class BackupParts implements AutoCloseable {

    static final Duration SILENCE = Duration.ofMinutes(5);

    private final Context.CancellableContext call;
    private final Iterator<BackupResponse> parts;
    private final CalledNode node;

    private BackupParts(
            Context.CancellableContext call, Iterator<BackupResponse> parts, CalledNode node) {
        this.node = node;
        this.call = call;
        this.parts = parts;
    }

    /// Asks the node behind `channel` for a backup. Closing ends the call.
    static BackupParts request(Channel channel) {
        Context.CancellableContext call = Context.current().withCancellation();
        Context outer = call.attach();
        CalledNode node = new CalledNode(channel);
        try {
            return new BackupParts(
                    call,
                    AgentGrpc.newBlockingStub(node)
                            .backup(BackupRequest.newBuilder().setTakesNamedLogs(true).build()),
                    node);
        } finally {
            call.detach(outer);
        }
    }

    /// The address of the node that was asked.
    String node() {
        return node.address();
    }

    /// The next part of a kind that this version knows.
    BackupResponse next() throws IOException {
        BackupResponse part = nextOfAnyKind();
        while (part.getPartCase() == BackupResponse.PartCase.PART_NOT_SET) {
            part = nextOfAnyKind();
        }
        return part;
    }

    private BackupResponse nextOfAnyKind() throws IOException {
        CompletableFuture<Boolean> isSilent = new CompletableFuture<>();
        var _ =
                isSilent.completeOnTimeout(true, SILENCE.toSeconds(), TimeUnit.SECONDS)
                        .thenApply(silent -> silent && call.cancel(null));
        try {
            if (parts.hasNext()) {
                return parts.next();
            }
            throw new IOException("the node ended the backup before it was complete");
        } catch (StatusRuntimeException failure) {
            if (isSilent.isDone()) {
                throw new IOException(
                        "no backup: %s has sent nothing for %s minutes; see its server log, or ask another node"
                                .formatted(node(), SILENCE.toMinutes()),
                        failure);
            }
            throw failure;
        } finally {
            isSilent.complete(false);
        }
    }

    /// The content of the file that has just begun. What is read is also written to `copy`.
    InputStream content(BackupWriter copy) {
        return new ChunkStream(() -> {
            BackupResponse part = next();
            if (!part.hasContent()) {
                throw new IOException("a file is shorter than its declared size");
            }
            ByteString chunk = part.getContent();
            copy.write(chunk.asReadOnlyByteBuffer());
            return chunk.asReadOnlyByteBuffer();
        });
    }

    @Override
    public void close() {
        call.close();
    }
}
