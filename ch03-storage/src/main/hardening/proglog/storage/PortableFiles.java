package proglog.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import proglog.Deadline;

/// Renames and deletes files in a way that works on every system. It syncs nothing: see
/// [DurableFiles].
///
/// Windows rejects a rename onto an open file, a rename of a directory that holds one, and a
/// replacement, truncation or deletion of a mapped file. So on every system **the owner of a file
/// closes it first**, and its readers wait and read again. In tests, [OpenFiles] rejects the same.
///
/// A virus scanner, or a reader in another process, may still have the file open for a moment. So a
/// rejected rename or deletion is retried for five seconds.
public final class PortableFiles {

    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(10);

    private PortableFiles() {}

    /// Code that renames a file, and may run again if that has failed.
    @FunctionalInterface
    public interface Renaming {
        void run() throws IOException;
    }

    /// Like [Files#move], and retries. This process must have closed both files, and all files in
    /// them if they are directories.
    public static void move(Path from, Path to, CopyOption... options) throws IOException {
        retry(() -> {
            OpenFiles.requireClosed(from);
            OpenFiles.requireClosed(to);
            Files.move(from, to, options);
        });
    }

    /// Retries a rename that a library makes. An interrupt does not end the retries: the thread
    /// finds it set afterwards.
    public static void retry(Renaming renaming) throws IOException {
        retry(renaming, Deadline.after(PATIENCE));
    }

    static void retry(Renaming renaming, Deadline deadline) throws IOException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    renaming.run();
                    return;
                } catch (FileSystemException failure) {
                    if (!mayPass(failure) || deadline.hasPassed()) {
                        throw failure;
                    }
                }
                interrupted |= Thread.interrupted();
                var _ = deadline.pause(PAUSE);
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    // Java reports a file that is in use as denied access, or without a subclass and with a
    // translated text. So this method rules out the other usual causes of those two.
    private static boolean mayPass(FileSystemException failure) {
        if (!(failure instanceof AccessDeniedException)
                && failure.getClass() != FileSystemException.class) {
            return false;
        }
        String name = failure.getOtherFile() == null ? failure.getFile() : failure.getOtherFile();
        if (name == null) {
            return false;
        }
        Path file = Path.of(name).toAbsolutePath();
        boolean isOntoDirectory = failure.getOtherFile() != null && Files.isDirectory(file);
        return !isOntoDirectory && Files.isWritable(file.resolveSibling(""));
    }

    /// Like [Files#deleteIfExists], and retries. This process must have unmapped the file.
    static boolean delete(Path file) throws IOException {
        OpenFiles.requireUnmapped(file);
        AtomicBoolean existed = new AtomicBoolean();
        retry(() -> existed.set(Files.deleteIfExists(file)));
        return existed.get();
    }
}
