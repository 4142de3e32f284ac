package proglog.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;

/// Gives every test the file system of Windows: it knows the files that this package has open or
/// mapped, and rejects what breaks the rules of [PortableFiles]. Thread-safe.
///
/// Like an `assert`, it does nothing unless assertions are enabled.
final class OpenFiles {

    private static final boolean IS_ENABLED = OpenFiles.class.desiredAssertionStatus();

    // How often each path is in use. Static, because open files belong to the process.
    private static final ConcurrentNavigableMap<String, Integer> OPEN =
            new ConcurrentSkipListMap<>();
    private static final ConcurrentNavigableMap<String, Integer> MAPPED =
            new ConcurrentSkipListMap<>();

    private OpenFiles() {}

    /// Counts `file` as open until the result is run.
    static Runnable opened(Path file) {
        return IS_ENABLED ? count(OPEN, name(file)) : () -> {};
    }

    /// Counts `file` as mapped until the result is run.
    static Runnable mapped(Path file) {
        return IS_ENABLED ? count(MAPPED, name(file)) : () -> {};
    }

    private static Runnable count(ConcurrentNavigableMap<String, Integer> uses, String name) {
        uses.merge(name, 1, Integer::sum);
        AtomicBoolean isOver = new AtomicBoolean();
        return () -> {
            if (!isOver.getAndSet(true)) {
                uses.merge(name, -1, (count, _) -> count == 1 ? null : count - 1);
            }
        };
    }

    /// Fails if `path`, or a file below it, is open or mapped.
    static void requireClosed(Path path) throws IOException {
        requireNone(OPEN, path, "open");
        requireUnmapped(path);
    }

    /// Fails if `path`, or a file below it, is mapped.
    static void requireUnmapped(Path path) throws IOException {
        requireNone(MAPPED, path, "mapped");
    }

    private static void requireNone(
            ConcurrentNavigableMap<String, Integer> uses, Path path, String state)
            throws IOException {
        if (IS_ENABLED) {
            String name = name(path);
            String found = uses.ceilingKey(name);
            if (found != null && found.startsWith(name)) {
                throw new AccessDeniedException(
                        path.toString(),
                        null,
                        "%s is %s, so Windows would reject this change: close it first"
                                .formatted(Path.of(found).getFileName(), state));
            }
        }
    }

    // It ends with a separator, so it is a prefix only of itself and of the files below it.
    private static String name(Path path) {
        return path.toAbsolutePath().normalize() + path.getFileSystem().getSeparator();
    }
}
