package proglog.consensus.atomix;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The disks of several machines that lose power at once: after [#cut], a journal's segments are as
/// they were at their last sync, and those whose directory was not synced since are gone. Atomix
/// syncs the other files with each write: they stay. For many threads.
final class PowerCut {

    private final Map<Path, byte[]> synced = new HashMap<>();
    private final Set<Path> named = new HashSet<>();
    private final Map<Path, byte[]> left = new HashMap<>();

    /// A disk that remembers what was synced.
    JournalDisk disk() {
        return new JournalDisk() {
            @Override
            public void sync(Path file) throws IOException {
                byte[] before =
                        Files.readAllBytes(file); // what is written meanwhile does not count
                JournalDisk.LOCAL.sync(file);
                keep(file, before);
            }

            @Override
            public void syncDirectory(Path directory) throws IOException {
                List<Path> before = files(directory);
                JournalDisk.LOCAL.syncDirectory(directory);
                keep(before);
            }
        };
    }

    private synchronized void keep(Path file, byte[] bytes) {
        synced.put(file, bytes);
    }

    private synchronized void keep(List<Path> names) {
        named.addAll(names);
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    /// Remembers what `directories` would hold if the power failed now.
    synchronized void cut(List<Path> directories) throws IOException {
        for (Path directory : directories) {
            for (Path file : files(directory)) {
                if (!String.valueOf(file.getFileName()).endsWith(".log")) {
                    left.put(file, Files.readAllBytes(file));
                } else if (named.contains(file) && synced.containsKey(file)) {
                    left.put(file, synced.get(file));
                }
            }
        }
    }

    /// Restores that; no node may use `directories`.
    synchronized void restore(List<Path> directories) throws IOException {
        for (Path directory : directories) {
            for (Path file : files(directory)) {
                Files.delete(file);
            }
        }
        left.forEach((file, bytes) -> {
            try {
                Files.write(file, bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
