package proglog.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// A lock among processes and threads. The thread that holds it may take it again.
///
/// Among processes it is the system's lock on a file, which ends with its process. Closing any
/// channel of that file would end it, too, so only the thread that has this JVM's lock opens the
/// file. The file names its holder. Windows lets no other process read locked bytes, so the lock
/// covers a byte far behind that name.
public final class Turn implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final Duration SILENCE = Duration.ofSeconds(2);
    private static final int PAUSE_MILLIS = 50;
    private static final int NAME_BYTES = 20;
    private static final long LOCKED_BYTE = 1 << 20;
    private static final Map<Path, ReentrantLock> OF_THREADS = new ConcurrentHashMap<>();

    private final ReentrantLock lock;
    private final Optional<FileChannel> channel; // only the outermost turn has one

    private Turn(ReentrantLock lock, Optional<FileChannel> channel) {
        this.lock = lock;
        this.channel = channel;
    }

    /// The turn to write, or to copy, what is built in the checkout.
    public static Turn toBuild(Path root, PrintStream out) {
        return take(root.resolve("target"), "build", out);
    }

    /// Waits until no other `work` goes on in `folder`, and says so if that takes long.
    public static Turn take(Path folder, String work, PrintStream out) {
        return take(folder, new Wait(work, out, SILENCE, PATIENCE));
    }

    /// The same, which says it on standard error.
    public static Turn take(Path folder, String work) {
        return take(folder, work, System.err);
    }

    static Turn take(Path folder, Wait wait) {
        try {
            Path turns = Files.createDirectories(folder.resolve("turns")).toRealPath();
            Path file = turns.resolve(wait.work + ".lock");
            ReentrantLock lock = OF_THREADS.computeIfAbsent(file, _ -> new ReentrantLock());
            while (!lock.tryLock(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                wait.goOn(ownName());
            }
            try {
                boolean isOutermost = lock.getHoldCount() == 1;
                return new Turn(
                        lock, isOutermost ? Optional.of(lock(file, wait)) : Optional.empty());
            } catch (IOException | InterruptedException | RuntimeException failure) {
                lock.unlock();
                throw failure;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            throw LaunchException.interrupted();
        }
    }

    private static FileChannel lock(Path file, Wait wait) throws IOException, InterruptedException {
        FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE);
        try {
            while (channel.tryLock(LOCKED_BYTE, 1, false) == null) {
                ByteBuffer holder = ByteBuffer.allocate(NAME_BYTES);
                channel.read(holder, 0);
                wait.goOn(UTF_8.decode(holder.flip()).toString().strip());
                Thread.sleep(PAUSE_MILLIS);
            }
            String name = ownName();
            channel.write(UTF_8.encode(name + " ".repeat(NAME_BYTES - name.length())), 0);
            return channel;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    private static String ownName() {
        return String.valueOf(ProcessHandle.current().pid());
    }

    @Override
    public void close() {
        try {
            if (channel.isPresent()) {
                channel.get().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            lock.unlock();
        }
    }

    /// One thread's wait for a turn. It is announced after `silence`, and fails after `patience`.
    static final class Wait {

        private final String work;
        private final PrintStream out;
        private final Duration silence;
        private final Duration patience;
        private final long begin = System.nanoTime();
        private boolean isAnnounced;

        Wait(String work, PrintStream out, Duration silence, Duration patience) {
            this.work = work;
            this.out = out;
            this.silence = silence;
            this.patience = patience;
        }

        private void goOn(String process) {
            Duration waited = Duration.ofNanos(System.nanoTime() - begin);
            String other = "another %s (process %s)".formatted(work, process);
            if (!isAnnounced && waited.compareTo(silence) >= 0) {
                out.printf("waiting for %s, at most %s minutes ...%n", other, patience.toMinutes());
                out.flush();
                isAnnounced = true;
            }
            if (waited.compareTo(patience) >= 0) {
                throw LaunchException.notBuilt(
                        other + " has not ended; stop that process, then try again");
            }
        }
    }
}
