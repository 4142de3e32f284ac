package proglog.consensus.rejoin;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// Rejects the Raft calls of other nodes while this node may not vote: a fenced node grants no vote
/// and acknowledges no entry. Thread-safe.
///
/// A marker file keeps the node fenced when it is started again. It is written before anything
/// else, so that the files of an interrupted first start do not count as state.
final class Fence implements ServerInterceptor {

    private static final String ENGINES = "proglog.consensus."; // how their services' names begin
    private static final Set<String> IGNORED = Set.of("lost+found"); // made with the file system

    private final Path directory;
    private final CountDownLatch raised = new CountDownLatch(1);

    /// @param directory where the node keeps everything
    Fence(Path directory) {
        this.directory = directory;
    }

    /// Whether the disk holds no state that the cluster counts on. The node may have had another
    /// disk that did.
    boolean isDiskEmpty() throws IOException {
        if (!PortableFiles.exists(directory) || PortableFiles.exists(marker())) {
            return true;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.allMatch(file -> IGNORED.contains(file.getFileName().toString()));
        }
    }

    /// The file that marks the disk as empty, whatever else is written to it.
    Path marker() {
        return directory.resolve("new");
    }

    /// Writes the marker.
    void mark() throws IOException {
        if (!PortableFiles.exists(marker())) {
            DurableFiles.createDirectories(directory);
            Files.createFile(marker());
        }
        DurableFiles.syncDirectory(directory);
    }

    /// Deletes the marker, and then lets all calls through, permanently. When it fails the node
    /// stays fenced, and it may be tried again: a node that voted despite the marker would ignore
    /// its vote after the next start.
    void lift() throws IOException {
        Files.deleteIfExists(marker());
        if (PortableFiles.exists(directory)) {
            DurableFiles.syncDirectory(directory);
        }
        raised.countDown();
    }

    boolean isLifted() {
        return raised.getCount() == 0;
    }

    /// Waits until the fence is lifted, at most for `time`; returns whether it is.
    boolean awaitLifted(Duration time) throws InterruptedException {
        return raised.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (isLifted() || !call.getMethodDescriptor().getFullMethodName().startsWith(ENGINES)) {
            return next.startCall(call, headers);
        }
        call.close(
                Status.UNAVAILABLE.withDescription(
                        "this node has an empty disk, and is not a voter yet"),
                new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
