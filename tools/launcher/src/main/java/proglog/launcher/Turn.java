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

/// A reentrant lock across processes and threads.
///
/// Across processes it is a file lock, which the system releases when the process exits. Closing
/// any channel of that file would release it, too, so only the thread that holds this JVM's lock
/// opens the file. The file contains the holder's PID. Windows lets no other process read locked
/// bytes, so the lock covers a byte far beyond the PID.
public final class Turn implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration NOTICE_DELAY = Duration.ofSeconds(2);
    private static final int POLL_MILLIS = 50;
    private static final int PID_BYTES = 20;
    private static final long LOCKED_BYTE = 1 << 20;
    private static final Map<Path, ReentrantLock> THREAD_LOCKS = new ConcurrentHashMap<>();

    private final ReentrantLock lock;
    private final Optional<FileChannel> channel; // only the outermost turn has one

    private Turn(ReentrantLock lock, Optional<FileChannel> channel) {
        this.lock = lock;
        this.channel = channel;
    }

    /// Takes the lock for writing or copying the checkout's build output.
    public static Turn toBuild(Path root, PrintStream out) {
        return take(root.resolve("target"), "build", out);
    }

    /// Takes the lock named `work` in `folder`, and prints a notice if the wait is long.
    public static Turn take(Path folder, String work, PrintStream out) {
        return take(folder, new Wait(work, out, NOTICE_DELAY, TIMEOUT));
    }

    /// The same, with the notice on standard error.
    public static Turn take(Path folder, String work) {
        return take(folder, work, System.err);
    }

    static Turn take(Path folder, Wait wait) {
        try {
            Path turns = Files.createDirectories(folder.resolve("turns")).toRealPath();
            Path file = turns.resolve(wait.work + ".lock");
            ReentrantLock lock = THREAD_LOCKS.computeIfAbsent(file, _ -> new ReentrantLock());
            while (!lock.tryLock(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                wait.checkTimeout(ownPid());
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
                ByteBuffer holder = ByteBuffer.allocate(PID_BYTES);
                channel.read(holder, 0);
                wait.checkTimeout(UTF_8.decode(holder.flip()).toString().strip());
                Thread.sleep(POLL_MILLIS);
            }
            String pid = ownPid();
            channel.write(UTF_8.encode(pid + " ".repeat(PID_BYTES - pid.length())), 0);
            return channel;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    private static String ownPid() {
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

    /// One thread's wait for the lock. It prints a notice after `noticeDelay`, and fails after
    /// `timeout`.
    static final class Wait {

        private final String work;
        private final PrintStream out;
        private final Duration noticeDelay;
        private final Duration timeout;
        private final long startNanos = System.nanoTime();
        private boolean isAnnounced;

        Wait(String work, PrintStream out, Duration noticeDelay, Duration timeout) {
            this.work = work;
            this.out = out;
            this.noticeDelay = noticeDelay;
            this.timeout = timeout;
        }

        private void checkTimeout(String process) {
            Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
            String other = "another %s (process %s)".formatted(work, process);
            if (!isAnnounced && waited.compareTo(noticeDelay) >= 0) {
                out.printf("waiting for %s, at most %s minutes ...%n", other, timeout.toMinutes());
                out.flush();
                isAnnounced = true;
            }
            if (waited.compareTo(timeout) >= 0) {
                throw LaunchException.notBuilt(
                        other + " has not ended; stop that process, then try again");
            }
        }
    }
}
