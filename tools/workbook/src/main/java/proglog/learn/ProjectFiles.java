package proglog.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// Source files of a reader's project, in memory. Immutable.
///
/// @param texts by their paths in the project, such as `src/main/java/mylog/http/Main.java`
record ProjectFiles(NavigableMap<String, String> texts) {

    static final String JAVA = "src/main/java/";
    static final String TESTS = "src/test/java/";
    static final String PROTO = "src/main/proto/";
    static final String RAFT = JAVA + "proglog/raft/";

    static final ProjectFiles NONE = new ProjectFiles(new TreeMap<>());

    /// The Java and proto files below `folder`, with `prefix` before their names.
    static ProjectFiles read(Path folder, String prefix) {
        NavigableMap<String, String> texts = new TreeMap<>();
        if (!Files.isDirectory(folder)) {
            return NONE;
        }
        try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            // Editors leave files such as `.#Main.java` and `._Main.java` behind.
            files.filter(file ->
                            String.valueOf(file.getFileName()).matches("[^.].*\\.(java|proto)"))
                    .forEach(file ->
                            texts.put(prefix + Chapter.name(folder, file), Chapter.read(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ProjectFiles(texts);
    }

    /// These files, and `others` in the place of those with the same names.
    ProjectFiles with(ProjectFiles others) {
        NavigableMap<String, String> all = new TreeMap<>(texts);
        all.putAll(others.texts);
        return new ProjectFiles(all);
    }

    ProjectFiles with(String name, String text) {
        return with(new ProjectFiles(new TreeMap<>(Map.of(name, text))));
    }

    /// The files whose names pass `test`.
    ProjectFiles named(Predicate<String> test) {
        NavigableMap<String, String> some = new TreeMap<>(texts);
        some.keySet().removeIf(test.negate());
        return new ProjectFiles(some);
    }

    ProjectFiles below(String folder) {
        return named(name -> name.startsWith(folder));
    }

    /// A short word that changes when a name or a text does.
    String fingerprint() {
        CRC32C checksum = new CRC32C();
        checksum.update(texts.toString().getBytes(UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }
}
