package proglog.storage;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import proglog.CorruptLogException;

/// The two files of a segment. Immutable.
///
/// An index is created after its store, and deleted before it. So an index without a store is not
/// the result of a crash: the store was lost.
///
/// @param directory the log's directory
/// @param base the offset of the segment's first record; the files are named after it
public record SegmentFiles(Path directory, long base) {

    private static final String STORE = ".store";
    private static final String INDEX = ".index";
    private static final String TEMPORARY = ".tmp";
    private static final String LARGEST = String.format(Locale.ROOT, "%020d", Long.MAX_VALUE);

    public Path store() {
        return file(STORE);
    }

    public Path index() {
        return file(INDEX);
    }

    /// The name of a new store until it is complete.
    Path temporary() {
        return file(STORE + TEMPORARY);
    }

    private Path file(String ending) {
        return directory.resolve(String.format(Locale.ROOT, "%020d%s", base, ending));
    }

    /// Deletes the index durably, and then the store.
    void delete(Disk disk) throws IOException {
        if (PortableFiles.delete(index())) {
            disk.syncDirectory(directory);
        }
        PortableFiles.delete(store());
        disk.syncDirectory(directory);
    }

    /// The segments in `directory`, lowest offsets first. Fails when a store is missing.
    static List<SegmentFiles> list(Path directory) throws IOException {
        renameToAscii(directory);
        List<SegmentFiles> found = new ArrayList<>();
        for (long base : bases(directory, STORE)) {
            found.add(new SegmentFiles(directory, base));
        }
        for (long base : bases(directory, INDEX)) {
            SegmentFiles files = new SegmentFiles(directory, base);
            if (!found.contains(files)) {
                throw new CorruptLogException(
                        "%s is missing: expected beside %s, found nothing"
                                .formatted(files.store(), files.index().getFileName()));
            }
        }
        return found;
    }

    /// Deletes all segments in `directory`.
    static void deleteAll(Path directory) throws IOException {
        for (SegmentFiles files : list(directory)) {
            PortableFiles.delete(files.index());
            PortableFiles.delete(files.store());
        }
    }

    /// Deletes incomplete stores, which a crash has left.
    static void deleteTemporary(Path directory) throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, "*" + STORE + TEMPORARY)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    // Earlier versions named files in the digits of the machine's language, such as Arabic.
    private static void renameToAscii(Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.{store,index}")) {
            for (Path file : files) {
                StringBuilder name = new StringBuilder();
                for (char c : file.getFileName().toString().toCharArray()) {
                    name.append(Character.isDigit(c) ? (char) ('0' + Character.digit(c, 10)) : c);
                }
                if (!file.endsWith(name.toString())) {
                    PortableFiles.move(file, file.resolveSibling(name.toString()));
                }
            }
        }
    }

    private static List<Long> bases(Path directory, String ending) throws IOException {
        List<Long> bases = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + ending)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                String base = name.substring(0, name.length() - ending.length());
                bases.add(
                        parseBase(base)
                                .orElseThrow(() ->
                                        new CorruptLogException(
                                                "%s is not a segment: expected a name of 20 digits"
                                                        .formatted(file))));
            }
        }
        Collections.sort(bases);
        return bases;
    }

    /// The base offset in a file name without its ending; empty when it is not a valid one.
    public static Optional<Long> parseBase(String name) {
        // Twenty digits can be more than a long.
        return name.matches("\\d{20}") && name.compareTo(LARGEST) <= 0
                ? Optional.of(Long.parseLong(name))
                : Optional.empty();
    }
}
