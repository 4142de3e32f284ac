package proglog.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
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

    /// Whether `file` exists. Unlike [Files#exists], it fails if the disk does not tell.
    public static boolean exists(Path file) throws IOException {
        try {
            var _ = Files.readAttributes(file, BasicFileAttributes.class);
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /// The names in `directory`; none if it does not exist. Unlike [java.io.File#list], it fails if
    /// the disk does not tell all of them.
    public static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        } catch (NoSuchFileException | NotDirectoryException _) {
            return List.of();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    /// Deletes `tree`, a file or a directory with all that is in it, if it exists. It follows no
    /// symbolic link.
    public static void deleteTree(Path tree) throws IOException {
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) { // if in doubt, the deletion fails
            for (String name : names(tree)) {
                deleteTree(tree.resolve(name));
            }
        }
        var _ = delete(tree);
    }

    /// Like [Files#deleteIfExists], and retries. This process must have unmapped the file.
    static boolean delete(Path file) throws IOException {
        OpenFiles.requireUnmapped(file);
        AtomicBoolean existed = new AtomicBoolean();
        retry(() -> existed.set(Files.deleteIfExists(file)));
        return existed.get();
    }
}
