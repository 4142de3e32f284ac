package proglog.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.learn.ClassPath;
import proglog.learn.TestSettings;

/// A module of the build. Immutable.
///
/// @param path from the root: `ch03-storage`, `examples/kv`
record Module(Path root, String path) {

    private static final Pattern DECLARED = Pattern.compile("<module>([^<]+)</module>");
    private static final Pattern TEST_SOURCES = Pattern.compile("<testSourceDirectory>([^<]+)<");

    /// All that the root's `pom.xml` names before its profiles, in its order.
    static List<Module> all(Path root) {
        String pom = read(root.resolve("pom.xml"));
        return DECLARED.matcher(pom.substring(0, pom.indexOf("</modules>")))
                .results()
                .map(found -> new Module(root, found.group(1)))
                .toList();
    }

    TestSettings settings() {
        return new TestSettings(root, folder());
    }

    /// The directory of its tests' sources, from the root.
    String testSources() {
        Matcher named = TEST_SOURCES.matcher(read(folder().resolve("pom.xml")));
        Path sources = Path.of(path, named.find() ? named.group(1) : "src/test/java");
        return sources.normalize().toString().replace('\\', '/');
    }

    /// What its tests run on.
    ClassPath classPath() {
        return ClassPath.built(folder());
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

    /// Whether it is what a reader of the course works with: a chapter, an engine, the broker, an
    /// example, or the stages' checks and answers.
    boolean isCourse() {
        return path.matches("(ch\\d\\d-|broker/|examples/|course/stages).*");
    }

    /// `ch03` and `kv` as well as the whole path.
    boolean isCalled(String word) {
        return path.equals(word) || shortName().equals(word) || path.endsWith("/" + word);
    }

    /// `ch03`, `kv`
    String shortName() {
        return path.matches("ch\\d\\d-[^/]*") ? path.substring(0, 4) : path.replaceFirst(".*/", "");
    }
}
