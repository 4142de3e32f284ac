package proglog.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import proglog.Deadline;

/// A file with a line of text, which a running process keeps locked. The operating system releases
/// the lock when the process ends, even if it is killed. Thread-safe.
///
/// The holder's lock is exclusive. Other processes take a shared lock for a moment, so they never
/// take each other for the holder. The holder must not open the file a second time: on POSIX
/// systems, closing any descriptor of a file releases the process's lock on it.
record LockFile(Path path) {

    /// The longest wait for a process that is about to take or to release a lock.
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    static final Duration PERIOD = Duration.ofMillis(10);

    // The byte that a log locks in its file `LOCK`. It lies far beyond the text, because on Windows
    // other processes cannot read a locked byte.
    private static final long POSITION = Long.MAX_VALUE - 1;

    private static final int MAX_TEXT_BYTES = 1024;

    /// The text, if a process holds the lock.
    Optional<String> heldText() throws IOException {
        synchronized (LockFile.class) { // two locks of one JVM must not overlap, even shared ones
            try (FileChannel file = FileChannel.open(path, READ)) {
                return tryLock(file, true) ? Optional.empty() : Optional.of(read(file));
            } catch (NoSuchFileException _) {
                return Optional.empty();
            }
        }
    }

    /// Creates the file with `text`, or replaces its text. Returns false, and changes nothing, if a
    /// process holds the lock.
    boolean offer(String text) throws IOException {
        synchronized (LockFile.class) {
            try (FileChannel file = FileChannel.open(path, CREATE, READ, WRITE)) {
                boolean isFree = tryLock(file, true);
                if (isFree) {
                    write(file, text);
                }
                return isFree;
            }
        }
    }

    /// Deletes the file. Returns false, and changes nothing, if a process holds the lock.
    boolean delete() throws IOException {
        // The text goes first: a process that has the file open can still lock it afterwards.
        if (Files.exists(path) && !offer("")) {
            return false;
        }
        Files.deleteIfExists(path);
        return true;
    }

    /// Takes the lock and writes `text`, provided that the file has the text `offered`. The lock
    /// lasts until the result is closed, or is no longer reachable.
    Optional<Closeable> take(String offered, String text) throws IOException {
        FileChannel file;
        try {
            file = FileChannel.open(path, READ, WRITE);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
        boolean isTaken = false;
        try {
            if (awaitLock(file) && read(file).equals(offered)) {
                write(file, text);
                isTaken = true;
            }
            return isTaken ? Optional.of(file) : Optional.empty();
        } finally {
            if (!isTaken) {
                file.close();
            }
        }
    }

    private static boolean awaitLock(FileChannel file) throws IOException {
        Deadline end = Deadline.after(TIMEOUT);
        while (!tryLock(file, false)) {
            if (!end.pause(PERIOD)) {
                return false;
            }
        }
        return true;
    }

    private static boolean tryLock(FileChannel file, boolean isShared) throws IOException {
        try {
            return file.tryLock(POSITION, 1, isShared) != null;
        } catch (OverlappingFileLockException _) { // this process is the holder
            return false;
        }
    }

    private static String read(FileChannel file) throws IOException {
        ByteBuffer text = ByteBuffer.allocate((int) Math.min(file.size(), MAX_TEXT_BYTES));
        file.read(text, 0);
        return UTF_8.decode(text.flip()).toString().strip();
    }

    private static void write(FileChannel file, String text) throws IOException {
        file.truncate(0).write(UTF_8.encode(text + "\n"), 0);
    }
}
