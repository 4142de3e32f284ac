package proglog.storage;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// A file that stays open when a thread that uses it is interrupted. Thread-safe.
///
/// A `FileChannel` is closed by the interrupt of any thread that uses it, and callers' threads are
/// interrupted all the time: a deadline passes, a client disconnects. An `AsynchronousFileChannel`
/// stays open. With an executor that runs each operation on the calling thread it is as fast.
final class UninterruptibleFile implements DataFile {

    private final Path path;
    private final AsynchronousFileChannel channel;
    private final Runnable closed;
    private final boolean syncs;

    private UninterruptibleFile(Path path, AsynchronousFileChannel channel) {
        this.path = path;
        this.channel = channel;
        this.closed = OpenFiles.opened(path);
        this.syncs = !UnsyncedDirectory.contains(path);
    }

    static UninterruptibleFile open(Path path, OpenOption... options) throws IOException {
        Set<OpenOption> all = Set.of(options);
        if (all.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            OpenFiles.requireUnmapped(path);
        }
        return new UninterruptibleFile(
                path, AsynchronousFileChannel.open(path, all, new CallerRuns()));
    }

    @Override
    public void read(byte[] target, int from, int count, long position) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(target, from, count);
        long at = position;
        while (buffer.hasRemaining()) {
            int read = result(channel.read(buffer, at));
            if (read < 0) {
                throw new EOFException(
                        "the file ends at position %s, %s bytes early"
                                .formatted(at, buffer.remaining()));
            }
            at += read;
        }
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        long at = position;
        while (source.hasRemaining()) {
            at += result(channel.write(source, at));
        }
    }

    @Override
    public void force() throws IOException {
        if (syncs) {
            channel.force(false);
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        OpenFiles.requireUnmapped(path);
        channel.truncate(size);
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            closed.run();
        }
    }

    private static int result(Future<Integer> operation) throws IOException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return operation.get();
                } catch (InterruptedException _) {
                    interrupted = true;
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof IOException failure) {
                        throw failure;
                    }
                    throw new IOException(e.getCause());
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// An executor that runs each task on the thread that submits it.
    private static final class CallerRuns extends AbstractExecutorService {

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
