package proglog.cli.local;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import proglog.cli.node.ClusterDirectory;
import proglog.grpc.cli.WaitNotice;

/// Prevents two commands from changing a local cluster's nodes, or a users file, at the same time.
/// Not thread-safe; the operating system releases the lock when the process ends.
final class ClusterLock implements AutoCloseable {

    private final FileChannel channel;

    private ClusterLock(FileChannel channel) {
        this.channel = channel;
    }

    /// Waits for the lock; prints a message to `err` if another process holds it.
    static ClusterLock acquire(ClusterDirectory directory, PrintWriter err) throws IOException {
        return acquire(directory.lock(), err);
    }

    /// The same for the lock `file`, which is absolute and is created if it is missing.
    static ClusterLock acquire(Path file, PrintWriter err) throws IOException {
        Path directory = file.resolveSibling("");
        Files.createDirectories(directory);
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            @Nullable FileLock lock = channel.tryLock();
            if (lock == null) {
                err.println("waiting for another ./proglog command to finish in " + directory);
                err.flush();
                WaitNotice.waitFor("the other command");
                var _ = channel.lock();
            }
            return new ClusterLock(channel);
        } catch (IOException failure) {
            channel.close();
            throw failure;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
