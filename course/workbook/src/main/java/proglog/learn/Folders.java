package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.launcher.HeldFiles;

/// Folders that hold nothing but what was made here.
final class Folders {

    private static final Duration KEPT = Duration.ofHours(12);

    private Folders() {}

    /// Deletes what such a folder holds, and makes it if it is not there.
    static Path emptied(Path folder) {
        try {
            if (Files.isDirectory(folder)) {
                HeldFiles.deleteTree(folder);
            }
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// `folder`, which is made if it is not there.
    static Path made(Path folder) {
        try {
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Copies what is in `source`, if there is such a folder, over what is in `target`.
    static void copy(Path source, Path target) {
        for (Path entry : list(source)) {
            Path copy = made(target).resolve(String.valueOf(entry.getFileName()));
            try {
                if (Files.isDirectory(entry)) {
                    copy(entry, copy);
                } else {
                    Files.copy(entry, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// What is in `folder`, by name; nothing if there is no such folder.
    static List<Path> list(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A word that changes when a file below `paths` is written, comes or goes.
    static String stamp(List<Path> paths) {
        StringBuilder text = new StringBuilder();
        for (Path path : paths) {
            try (Stream<Path> files = Files.exists(path) ? Files.walk(path) : Stream.empty()) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    text.append(path.relativize(file)).append(Files.getLastModifiedTime(file));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return ProjectFiles.NONE.with("", text.toString()).fingerprint();
    }

    /// Notes that `folder` is in use now, and returns it.
    static Path used(Path folder) {
        try {
            return Files.setLastModifiedTime(folder, FileTime.from(Instant.now()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Deletes the folders in `parent` whose names begin with `prefix`, and that have not been
    /// [#used] for hours.
    static void deleteUnused(Path parent, String prefix) {
        Instant limit = Instant.now().minus(KEPT);
        try {
            for (Path folder : list(parent)) {
                if (String.valueOf(folder.getFileName()).startsWith(prefix)
                        && Files.getLastModifiedTime(folder).toInstant().isBefore(limit)) {
                    HeldFiles.delete(emptied(folder));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A file in `one` that is not the same in `other`, if any.
    static Optional<Path> difference(Path one, Path other) {
        try (Stream<Path> files = Files.walk(one)) {
            for (Path file : (Iterable<Path>) files.filter(Files::isRegularFile)::iterator) {
                Path name = one.relativize(file);
                Path same = other.resolve(name);
                if (!Files.exists(same) || Files.mismatch(file, same) >= 0) {
                    return Optional.of(name);
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
