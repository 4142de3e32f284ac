package proglog.learn;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// How Maven runs the tests of a module; `./learn` and `./proglog test` do the same. Immutable.
///
/// @param root the project
/// @param module the module's folder
public record TestSettings(Path root, Path module) {

    /// How long one test may take.
    public String timeout() {
        return property("tests.timeout").orElseThrow();
    }

    /// The flags of the tests' JVMs: those of all modules, then the module's own.
    public List<String> flags() {
        return Stream.concat(
                        Stream.of("@" + root.resolve("tools/launcher/test.flags")),
                        property("tests.flags").stream().flatMap(own -> Stream.of(own.split(" "))))
                .toList();
    }

    /// The module, from the root, whose JVMs may also run this module's tests.
    public Optional<String> host() {
        return property("tests.host");
    }

    /// From the module's pom.xml, or else from the root's.
    Optional<String> property(String name) {
        Pattern element = Pattern.compile(Pattern.quote("<" + name + ">") + "([^<]+)<");
        return Stream.of(module, root)
                .map(folder -> element.matcher(Chapter.read(folder.resolve("pom.xml"))))
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .findFirst();
    }
}
