package proglog.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A module of the build. Immutable.
///
/// @param path from the root: `ch03-storage`, `examples/kv`
record Module(Path root, String path) {

    private static final Pattern DECLARED = Pattern.compile("<module>([^<]+)</module>");

    /// All that the root's `pom.xml` names before its profiles, in its order.
    static List<Module> all(Path root) {
        String pom = read(root.resolve("pom.xml"));
        return DECLARED.matcher(pom.substring(0, pom.indexOf("</modules>")))
                .results()
                .map(found -> new Module(root, found.group(1)))
                .toList();
    }

    /// How long one of its tests may take.
    String timeout() {
        return property("tests.timeout").orElseThrow();
    }

    /// The flags of its tests' JVMs: those of all modules, then its own.
    List<String> flags() {
        return Stream.concat(
                        Stream.of("@" + root.resolve("test.flags")),
                        property("tests.flags").stream().flatMap(own -> Stream.of(own.split(" "))))
                .toList();
    }

    // From its own pom.xml, or else from the root's.
    private Optional<String> property(String name) {
        Pattern element = Pattern.compile(Pattern.quote("<" + name + ">") + "([^<]+)<");
        return Stream.of(folder(), root)
                .map(folder -> element.matcher(read(folder.resolve("pom.xml"))))
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .findFirst();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path folder() {
        return root.resolve(path);
    }

    /// Whether it is what a reader of the course works with: a chapter, an engine or an example.
    boolean isCourse() {
        return path.matches("(ch\\d\\d-|engines/|examples/).*");
    }

    /// `ch03` and `kv` as well as the whole path.
    boolean isCalled(String word) {
        return path.equals(word) || path.startsWith(word + "-") || path.endsWith("/" + word);
    }

    /// `ch03`, `kv`
    String shortName() {
        return path.matches("ch\\d\\d-.*") ? path.substring(0, 4) : path.replaceFirst(".*/", "");
    }
}
