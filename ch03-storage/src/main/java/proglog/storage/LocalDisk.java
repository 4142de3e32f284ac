package proglog.storage;

import java.io.IOException;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/// The file system of this machine. Thread-safe.
public final class LocalDisk implements Disk {

    @Override
    public DataFile open(Path path, OpenOption... options) throws IOException {
        return UninterruptibleFile.open(path, options);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        DurableFiles.syncDirectory(directory);
    }

    @Override
    public boolean repairLostWrites(Path path, long from) throws IOException {
        return LostWrites.repair(path, from);
    }
}
