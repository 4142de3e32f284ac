package proglog.topics;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import proglog.storage.SealedStore;

/// Measures the files that only backups keep on the disk: the segments and compacted parts that
/// retention, a trim, a cleaning or the deletion of a topic has removed since they were pinned.
final class OrphanedFiles {

    private OrphanedFiles() {}

    /// Their size, if all snapshots of backups are in the directories below `root`.
    static long bytes(Path root) throws IOException {
        Map<Object, Integer> links = new HashMap<>(); // by the identity of a file
        long bytes = 0;
        for (Path file : records(root)) {
            try {
                if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
                    bytes += Files.size(file); // it may be the last link
                    continue;
                }
                Map<String, Object> found = Files.readAttributes(file, "unix:fileKey,nlink,size");
                if (links.merge(found.get("fileKey"), 1, Integer::sum).equals(found.get("nlink"))) {
                    bytes += (long) found.getOrDefault("size", 0L);
                }
            } catch (NoSuchFileException _) {
                // the backup has read it
            }
        }
        return bytes;
    }

    private static List<Path> records(Path root) {
        List<Path> files = new ArrayList<>();
        for (File snapshot : list(root.toFile())) {
            for (File file : list(snapshot)) {
                if (file.getName().endsWith(".store") || file.getName().equals(SealedStore.NAME)) {
                    files.add(file.toPath());
                }
            }
        }
        return files;
    }

    private static File[] list(File directory) {
        return Objects.requireNonNullElse(directory.listFiles(), new File[0]);
    }
}
