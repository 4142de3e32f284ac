package proglog.storage.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import proglog.storage.Damage;
import proglog.storage.DirectoryLock;
import proglog.storage.SegmentFiles;

/// The files of a log in a directory, for verification. Immutable.
///
/// @param segments the segments that have a store, lowest offsets first
/// @param findings unexpected file names
record LogDirectory(List<SegmentFiles> segments, List<Finding> findings) {

    private static final Pattern FILE = Pattern.compile("(.*)\\.(store|index|store\\.tmp)");
    private static final int HINT_DEPTH = 6; // from a local cluster to the stores of a partition
    private static final Pattern HOLDER = Pattern.compile("process (\\d{1,18}) .*");

    /// The files as far as the last segment that there is now.
    ///
    /// A listing may or may not have a file that is created meanwhile, so it may have a gap. The
    /// second listing has every store up to the last one of the first.
    static LogDirectory list(Path directory) throws IOException {
        List<SegmentFiles> first = listOnce(directory).segments();
        LogDirectory second = listOnce(directory);
        long last = first.isEmpty() ? Long.MAX_VALUE : first.getLast().base();
        List<SegmentFiles> known =
                second.segments().stream().filter(files -> files.base() <= last).toList();
        return known.isEmpty() ? second : new LogDirectory(known, second.findings());
    }

    private static LogDirectory listOnce(Path directory) throws IOException {
        List<Finding> findings = new ArrayList<>();
        TreeMap<Long, SegmentFiles> stores = new TreeMap<>();
        TreeMap<Long, SegmentFiles> indexes = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Matcher name = FILE.matcher(file.getFileName().toString());
                if (name.matches()) {
                    switch (name.group(2)) {
                        case "store" -> place(file, name.group(1), stores, findings);
                        case "index" -> place(file, name.group(1), indexes, findings);
                        default -> findings.add(leftover(file));
                    }
                }
            }
        }
        indexes.keySet().removeAll(stores.keySet());
        indexes.values().stream() // in this order, for a log in use deletes an index first
                .filter(files -> Files.notExists(files.store()) && Files.exists(files.index()))
                .forEach(files -> findings.add(storeMissing(files)));
        return new LogDirectory(List.copyOf(stores.values()), findings);
    }

    /// Whether there are no files of a log.
    boolean isEmpty() {
        return segments.isEmpty() && findings.isEmpty();
    }

    /// For a `directory` without a log, such as that of a node: names the logs below it.
    static String hintBelow(Path directory) {
        try (Stream<Path> stores =
                Files.find(
                        directory, HINT_DEPTH, (file, _) -> file.toString().endsWith(".store"))) {
            List<String> logs =
                    stores.map(file -> file.resolveSibling("").normalize())
                            .filter(log ->
                                    !directory.relativize(log).toString().contains("snapshots"))
                            .map(Path::toString)
                            .distinct()
                            .sorted()
                            .toList();
            return switch (logs.size()) {
                case 0 -> "";
                case 1 -> "; there is a log in " + logs.getFirst();
                default ->
                        "; there are %s logs below it, such as %s and %s"
                                .formatted(logs.size(), logs.getFirst(), logs.getLast());
            };
        } catch (IOException | UncheckedIOException _) { // the failure itself is reported
            return "";
        }
    }

    /// For a `file` in place of a directory: says what to do with it.
    static String hintForFile(Path file) {
        if (FILE.matcher(file.toString()).matches()) {
            return "; name the directory that holds it";
        }
        return file.toString().matches(".*\\.backup(\\.gz)?")
                ? "; check a backup with proglog backup --verify"
                : "";
    }

    private static void place(
            Path file, String base, TreeMap<Long, SegmentFiles> into, List<Finding> findings) {
        Optional<Long> offset = SegmentFiles.parseBase(base);
        if (offset.isPresent()) {
            into.put(
                    offset.get(),
                    new SegmentFiles(file.resolveSibling("").normalize(), offset.get()));
        } else {
            findings.add(
                    new Finding(
                            Finding.Kind.DAMAGE,
                            file,
                            new Damage(0, "a name of 20 digits", "this one"),
                            "the log is not opened while this file is here"));
        }
    }

    private static Finding leftover(Path file) {
        return new Finding(
                Finding.Kind.LEFTOVER,
                file,
                new Damage(0, "no such file", "what an interrupted write left"),
                "deleted when the log is opened");
    }

    private static Finding storeMissing(SegmentFiles files) {
        return new Finding(
                Finding.Kind.DAMAGE,
                files.store(),
                new Damage(0, "a store beside its index", "no file"),
                "its records are lost");
    }

    /// The process that has the log in `directory` open, by its lock file. It may have ended, if
    /// another process has the same number now.
    static Optional<String> holder(Path directory) throws IOException {
        if (DirectoryLock.isHeldHere(directory)) {
            return Optional.of(DirectoryLock.self());
        }
        Path lock = directory.resolve(DirectoryLock.NAME);
        if (!Files.isReadable(lock)) {
            return Optional.empty();
        }
        String text = Files.readString(lock).strip();
        Matcher process = HOLDER.matcher(text);
        return process.matches() && ProcessHandle.of(Long.parseLong(process.group(1))).isPresent()
                ? Optional.of(text)
                : Optional.empty();
    }
}
