package proglog.storage;

import java.io.IOException;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/// The file system that a log uses: the local one, or in tests one that fails on request.
/// Thread-safe.
public interface Disk {

    /// Opens a file that stays open when a thread that uses it is interrupted.
    DataFile open(Path path, OpenOption... options) throws IOException;

    /// See [DurableFiles#syncDirectory].
    void syncDirectory(Path directory) throws IOException;

    /// Like [DurableFiles#repairLostWrites], for a file that has just been synced.
    boolean repairLostWrites(Path path, long from) throws IOException;
}
