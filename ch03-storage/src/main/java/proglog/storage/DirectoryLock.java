package proglog.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import proglog.LogUnavailableException;

/// Reserves a directory for one process by a lock on a file in it. The operating system releases
/// the lock when the process ends, even if it is killed. Immutable.
public final class DirectoryLock implements Closeable {

    public static final String NAME = "LOCK";

    // Static, because the locks belong to the process: when a process closes one of its channels on
    // a file, some systems release all its locks on that file. So a locked file must not be opened
    // a second time.
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private static final String SELF =
            "process %s (%s)"
                    .formatted(
                            ProcessHandle.current().pid(),
                            ProcessHandle.current().info().command().orElse("java"));

    private final FileChannel channel;
    private final Path held;

    private DirectoryLock(FileChannel channel, Path held) {
        this.channel = channel;
        this.held = held;
    }

    /// Creates `directory` durably, and locks it. Fails with the name of the process that has
    /// locked it.
    static DirectoryLock acquire(Disk disk, Path directory) throws IOException {
        if (!Files.exists(directory.resolve(NAME))) { // else an earlier call has synced the name
            DurableFiles.createDirectories(disk, directory);
        }
        Path held = directory.toRealPath();
        if (!HELD.add(held)) {
            throw new LogUnavailableException("%s is in use by %s".formatted(directory, self()));
        }
        try {
            return new DirectoryLock(lock(directory), held);
        } catch (IOException | RuntimeException e) {
            HELD.remove(held);
            throw e;
        }
    }

    private static FileChannel lock(Path directory) throws IOException {
        return Uninterrupted.run(() -> {
            Path file = directory.resolve(NAME);
            FileChannel channel =
                    FileChannel.open(
                            file,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE);
            try {
                requireLock(directory, file, tryLock(channel));
                channel.truncate(0);
                channel.write(ByteBuffer.wrap((self() + "\n").getBytes(StandardCharsets.UTF_8)), 0);
                return channel;
            } catch (IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
        });
    }

    private static Optional<FileLock> tryLock(FileChannel channel) throws IOException {
        try {
            // Locks a byte far beyond the text: on Windows, other processes cannot read a locked
            // byte.
            return Optional.ofNullable(channel.tryLock(Long.MAX_VALUE - 1, 1, false));
        } catch (OverlappingFileLockException _) { // locked by this process
            return Optional.empty();
        }
    }

    private static void requireLock(Path directory, Path file, Optional<FileLock> lock)
            throws IOException {
        if (lock.isEmpty()) {
            throw new LogUnavailableException(
                    "%s is in use by %s".formatted(directory, Files.readString(file).strip()));
        }
    }

    /// Whether this process has locked the directory, and so must not open the lock file.
    public static boolean isHeldHere(Path directory) throws IOException {
        return HELD.contains(directory.toRealPath());
    }

    /// The name of this process in messages to others.
    public static String self() {
        return SELF;
    }

    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            try {
                channel.close();
            } finally {
                HELD.remove(held);
            }
        }
    }
}
