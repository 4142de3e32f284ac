package proglog.learn;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/// Renames and deletes files that another program may hold open for a moment: a virus scanner, an
/// editor, or a second `./learn`. Windows rejects the call meanwhile, so it is retried.
final class HeldFiles {

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(20);

    /// The system has rejected a change of a file until patience was at an end.
    static final class StillHeldException extends IOException {

        StillHeldException(Path file, FileSystemException cause) {
            super(
                    "cannot change %s; check its permissions, and close the programs that have it open"
                            .formatted(file),
                    cause);
        }

        @Override
        @SuppressWarnings(
                "OverrideThrowableToString") // a reader sees this text, and needs no class name
        public String toString() {
            return "%s (%s)".formatted(getMessage(), getCause());
        }
    }

    interface Change {
        void make() throws IOException;
    }

    private HeldFiles() {}

    /// Renames atomically, and replaces a file that has that name.
    static void rename(Path source, Path target) throws IOException {
        retry(target, PATIENCE, () -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE));
    }

    static void delete(Path file) throws IOException {
        retry(file, PATIENCE, () -> Files.delete(file));
    }

    static void retry(Path file, Duration patience, Change change) throws IOException {
        for (long left = patience.dividedBy(PAUSE); ; left--) {
            try {
                change.make();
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
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StuckException("interrupted while waiting for " + file, e);
            }
        }
    }

    // The JDK has no class of its own for Windows's sharing violation.
    private static boolean mayBeHeld(FileSystemException e) {
        return e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
    }
}
