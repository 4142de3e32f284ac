package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import proglog.launcher.HeldFiles;

/// The file operations of `./learn`.
final class Folders {

    private static final Duration KEPT = Duration.ofHours(12);
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

    private Folders() {}

    /// Empties a folder that holds only what `./learn` has made, and makes it if it is not there.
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

    /// Writes `file` so that it is never half there. A link is followed, and a file keeps its owner
    /// and mode.
    static void write(Path file, String text) throws IOException {
        boolean exists = Files.exists(file);
        Path target = exists ? file.toRealPath() : file;
        Files.createDirectories(target.getParent());
        Path draft = target.resolveSibling(".learn-%s.draft".formatted(UUID.randomUUID()));
        try {
            if (exists) {
                Files.copy(target, draft, StandardCopyOption.COPY_ATTRIBUTES);
            }
            Files.writeString(draft, text);
            HeldFiles.rename(draft, target);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /// A new folder in `folder`, named after the time.
    static Path fresh(Path folder, InstantSource clock) throws IOException {
        String stamp = STAMP.format(clock.instant().atZone(ZoneId.systemDefault()));
        Files.createDirectories(folder);
        Path free = folder.resolve(stamp);
        for (int i = 2; Files.exists(free); i++) {
            free = folder.resolve("%s-%s".formatted(stamp, i));
        }
        return Files.createDirectory(free);
    }
}
