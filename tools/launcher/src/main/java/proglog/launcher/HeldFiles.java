package proglog.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.stream.Stream;

/// Renames and deletes files that another program may hold open for a moment: a virus scanner, an
/// editor, or a second command. Windows rejects the call meanwhile, so it is retried.
public final class HeldFiles {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RETRY_DELAY = Duration.ofMillis(20);

    /// The system has rejected every retry of a file operation until the timeout.
    public static final class StillHeldException extends IOException {

        StillHeldException(Path file, FileSystemException cause) {
            super(
                    "cannot change %s (%s); check its permissions, and close the programs that have it open"
                            .formatted(file, cause),
                    cause);
        }
    }

    interface Operation {
        void run() throws IOException;
    }

    private HeldFiles() {}

    /// One line for the user about a file operation that has failed.
    public static String explain(UncheckedIOException failure) {
        return "a file operation failed: "
                + (failure.getCause() instanceof StillHeldException held
                        ? held.getMessage()
                        : failure.getCause());
    }

    /// An unused name beside `file`. The JDK's temporary names need a `SecureRandom`, which on
    /// Windows first queries every network interface.
    static Path tempPathBeside(Path file) {
        return Path.of(file + "." + ProcessHandle.current().pid() + "." + System.nanoTime());
    }

    /// Renames atomically, and replaces a file that has that name.
    public static void rename(Path source, Path target) throws IOException {
        retry(target, TIMEOUT, () -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE));
    }

    /// Deletes a file, or an empty directory.
    public static void delete(Path file) throws IOException {
        retry(file, TIMEOUT, () -> Files.delete(file));
    }

    /// Deletes `tree` with all that is in it, if it exists.
    public static void deleteTree(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> files = Files.walk(tree)) {
                for (Path file : files.toList().reversed()) {
                    delete(file);
                }
            }
        }
    }

    static void retry(Path file, Duration timeout, Operation operation) throws IOException {
        for (long left = timeout.dividedBy(RETRY_DELAY); ; left--) {
            try {
                operation.run();
                return;
            } catch (FileSystemException e) {
                if (!mayBeHeld(e)) {
                    throw e;
                }
                if (left == 0) {
                    throw new StillHeldException(file, e);
                }
            }
            try {
                Thread.sleep(RETRY_DELAY);
            } catch (InterruptedException _) {
                throw LaunchException.interrupted();
            }
        }
    }

    // The JDK has no class of its own for Windows's sharing violation.
    private static boolean mayBeHeld(FileSystemException e) {
        return e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
    }
}
