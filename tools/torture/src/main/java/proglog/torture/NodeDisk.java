package proglog.torture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import proglog.storage.PortableFiles;

/// The data directory of one node. For one thread only.
sealed interface NodeDisk extends AutoCloseable permits NodeDisk.Folder, MountedDisk {

    /// The data directory.
    Path data();

    /// Deletes all data.
    void wipe() throws IOException;

    @Override
    void close() throws IOException;

    /// A plain directory, for which no disk faults are possible.
    record Folder(Path data) implements NodeDisk {

        @Override
        public void wipe() throws IOException {
            PortableFiles.deleteTree(data);
            Files.createDirectories(data);
        }

        @Override
        public void close() {}
    }
}
