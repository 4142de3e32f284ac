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
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// Source files of a reader's project, in memory. Immutable.
///
/// @param texts by their paths in the project, such as `src/main/java/mylog/http/Main.java`
record ProjectFiles(NavigableMap<String, String> texts) {

    static final String JAVA = "src/main/java/";
    static final String TESTS = "src/test/java/";
    static final String PROTO = "src/main/proto/";
    static final String RESOURCES = "src/main/resources/";

    static final ProjectFiles NONE = new ProjectFiles(new TreeMap<>());

    /// The Java and proto files below `folder`, with `prefix` before their names.
    static ProjectFiles read(Path folder, String prefix) {
        // Editors leave files such as `.#Main.java` and `._Main.java` behind.
        return read(folder, prefix, "[^.].*\\.(java|proto)");
    }

    /// The same for files of any kind.
    static ProjectFiles readAll(Path folder, String prefix) {
        return read(folder, prefix, "[^.#].*(?<!~)|\\.dockerignore");
    }

    private static ProjectFiles read(Path folder, String prefix, String names) {
        NavigableMap<String, String> texts = new TreeMap<>();
        if (!Files.isDirectory(folder)) {
            return NONE;
        }
        try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            files.filter(file -> String.valueOf(file.getFileName()).matches(names))
                    .filter(Files::isRegularFile)
                    .forEach(file ->
                            texts.put(prefix + Chapter.name(folder, file), Chapter.read(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ProjectFiles(texts);
    }

    /// These files without those whose names pass `replaced`, and `others`.
    ProjectFiles replacing(Predicate<String> replaced, ProjectFiles others) {
        return named(replaced.negate()).with(others);
    }

    /// The files that `others` lack, or have with another text.
    ProjectFiles unlike(ProjectFiles others) {
        return named(name -> !Objects.equals(texts.get(name), others.texts.get(name)));
    }

    /// The same, but layout and comments do not count, as they differ between releases' starters.
    ProjectFiles unlikeInCode(ProjectFiles others) {
        ProjectFiles differing =
                edited(ProjectFiles::code).unlike(others.edited(ProjectFiles::code));
        return named(differing.texts::containsKey);
    }

    // In a Dockerfile and in YAML, a comment begins with `#`.
    private static String code(String text) {
        return Tokens.normalized(text.replaceAll("(?m)^#.*", ""));
    }

    /// Writes the files below `folder`, and returns that.
    Path writeTo(Path folder) {
        try {
            for (Map.Entry<String, String> file : texts.entrySet()) {
                Folders.write(folder.resolve(file.getKey()), file.getValue());
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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

    /// The same files, each with what `edit` makes of its text.
    ProjectFiles edited(UnaryOperator<String> edit) {
        NavigableMap<String, String> all = new TreeMap<>(texts);
        all.replaceAll((_, text) -> edit.apply(text));
        return new ProjectFiles(all);
    }

    /// The files whose texts have `words`.
    ProjectFiles having(String words) {
        return named(name -> texts.getOrDefault(name, "").contains(words));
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
