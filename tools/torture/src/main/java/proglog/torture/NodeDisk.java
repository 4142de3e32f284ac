package proglog.torture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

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
            delete(data);
            Files.createDirectories(data);
        }

        @Override
        public void close() {}
    }

    /// Deletes `path` and what is in it.
    static void delete(Path path) throws IOException {
        if (!Files.exists(path)) {
            return;
        }
        List<Path> deepestFirst;
        try (Stream<Path> all = Files.walk(path)) {
            deepestFirst = all.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path one : deepestFirst) {
            Files.delete(one);
        }
    }
}
