package proglog.storage;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A directory that is deleted when its program ends. Nothing in it has to survive a power failure,
/// so this process skips the syncs of its files until it is closed. Thread-safe.
public final class UnsyncedDirectory implements AutoCloseable {

    private static final List<UnsyncedDirectory> OPEN = new CopyOnWriteArrayList<>();

    private final Path path;

    private UnsyncedDirectory(Path path) {
        this.path = path;
    }

    /// Call this before any file in `directory` is opened.
    public static UnsyncedDirectory open(Path directory) {
        var opened = new UnsyncedDirectory(directory.toAbsolutePath().normalize());
        OPEN.add(opened);
        return opened;
    }

    /// Whether `file` is such a directory, or lies in one.
    public static boolean contains(Path file) {
        for (UnsyncedDirectory directory : OPEN) {
            if (file.toAbsolutePath().normalize().startsWith(directory.path)) {
                return true;
            }
        }
        return false;
    }

    /// Deletes nothing. Closing again does nothing.
    @Override
    public void close() {
        OPEN.remove(this);
    }
}
