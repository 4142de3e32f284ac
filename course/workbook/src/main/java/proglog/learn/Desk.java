package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import proglog.launcher.HeldFiles;

/// Where a reader works on one chapter. Nothing that they wrote is deleted here: what would be
/// replaced is kept in `.learn/backups` first. For one thread only.
final class Desk {

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

    private static final String RECEIVED = ".starters";
    private static final String BYTE_ORDER_MARK = "^\uFEFF";

    private final Chapter chapter;
    private final Path memory;
    private final InstantSource clock;

    Desk(Chapter chapter, Path memory, InstantSource clock) {
        this.chapter = chapter;
        this.memory = memory;
        this.clock = clock;
    }

    /// The names of the Java files in `mine`.
    List<String> files() {
        return Chapter.javaFiles(chapter.mine()).stream()
                // Editors leave files such as `._Store.java` behind.
                .filter(file -> !file.getFileName().toString().startsWith("."))
                .map(file -> Chapter.name(chapter.mine(), file))
                .toList();
    }

    /// What the reader has under this name, if anything.
    Optional<Source> file(String name) {
        Path file = chapter.mine().resolve(name);
        return Files.isRegularFile(file)
                ? Optional.of(
                        Source.parse(name, Chapter.read(file).replaceFirst(BYTE_ORDER_MARK, "")))
                : Optional.empty();
    }

    /// Puts these files in the place of the Java files in `mine`; tells where those are kept now.
    /// Other files stay, such as notes or the reader's own Git repository.
    Optional<Path> replaceAll(Map<String, String> texts) {
        try {
            if (!Files.exists(chapter.mine())) {
                create(texts);
                return Optional.empty();
            }
            Path kept = fresh("backups");
            List<String> before = files();
            for (String name : before) {
                keep(name, kept);
            }
            writeAll(chapter.mine(), texts);
            for (String name : before) {
                if (!texts.containsKey(name)) {
                    HeldFiles.delete(chapter.mine().resolve(name));
                }
            }
            return Optional.of(kept);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // The files are written elsewhere and moved as a whole: an interrupt leaves none or all.
    private void create(Map<String, String> texts) throws IOException {
        Path draft = fresh("draft");
        writeAll(draft, texts);
        Files.createDirectories(chapter.desk());
        HeldFiles.rename(draft, chapter.mine());
    }

    /// The reference's members that have been written to `mine`. The list lies there too, so that
    /// it moves with the files.
    Fingerprints received() {
        return Fingerprints.read(chapter.mine().resolve(RECEIVED));
    }

    private Fingerprints receivedWith(Map<String, String> texts) {
        Fingerprints received = received();
        for (Map.Entry<String, String> text : texts.entrySet()) {
            Source file = Source.parse(text.getKey(), text.getValue());
            Optional<Source> reference = chapter.source(file.name());
            if (reference.isPresent() && file.errors().isEmpty()) {
                Set<String> todays =
                        reference
                                .get()
                                .members()
                                .all()
                                .map(Fingerprints::of)
                                .collect(Collectors.toSet());
                received =
                        received.with(
                                file.name(),
                                file.members()
                                        .all()
                                        .filter(one -> todays.contains(Fingerprints.of(one))));
            }
        }
        return received;
    }

    private void writeAll(Path folder, Map<String, String> texts) throws IOException {
        receivedWith(texts).write(folder.resolve(RECEIVED));
        for (Map.Entry<String, String> text : texts.entrySet()) {
            write(folder.resolve(text.getKey()), text.getValue());
        }
    }

    private Path keep(String name, Path backup) throws IOException {
        Path copy = backup.resolve(name);
        Files.createDirectories(copy.getParent());
        return Files.copy(chapter.mine().resolve(name), copy);
    }

    /// Writes one file; tells where the one that was there is kept now.
    Optional<Path> replace(String name, String text) {
        Path file = chapter.mine().resolve(name);
        try {
            Optional<Path> kept =
                    Files.exists(file)
                            ? Optional.of(keep(name, fresh("backups")))
                            : Optional.empty();
            writeAll(chapter.mine(), Map.of(name, text));
            return kept;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The latest thing of this chapter that was put away.
    Optional<Path> lastKept() {
        Path folder = memory.resolve("backups").resolve(chapter.name());
        if (!Files.isDirectory(folder)) {
            return Optional.empty();
        }
        try (var kept = Files.list(folder)) {
            return kept.max(Path::compareTo);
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

    private Path fresh(String kind) throws IOException {
        return fresh(memory.resolve(kind).resolve(chapter.name()), clock);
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
