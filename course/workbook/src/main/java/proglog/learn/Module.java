package proglog.learn;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One of the repository's Maven modules, as its POM describes it. Immutable.
///
/// @param name its folder, from the root
/// @param dependencies the `<dependency>` elements of its main code
record Module(String name, String artifact, List<String> dependencies) {

    private static final String OURS = "<groupId>dev.proglog</groupId>";

    static Module read(Path root, String name) {
        String pom =
                Chapter.read(root.resolve(name, "pom.xml"))
                        .replaceAll("(?s)<!--.*?-->|<(parent|build|profiles)>.*?</\\1>", "");
        List<String> dependencies =
                all(pom, "<dependency>.*?</dependency>")
                        .map(MatchResult::group)
                        .filter(one -> !one.contains("<scope>test<"))
                        .toList();
        return new Module(name, element(pom, "artifactId"), dependencies);
    }

    /// The module `name` and those of ours that it needs, each after those that it needs itself.
    static List<Module> withNeeds(Path root, String name) {
        List<Module> all =
                all(Chapter.read(root.resolve("pom.xml")), "<module>(ch.*?)</module>")
                        .map(found -> read(root, found.group(1)))
                        .toList();
        return read(root, name).withNeeds(all).distinct().toList();
    }

    private Stream<Module> withNeeds(List<Module> all) {
        return Stream.concat(needs(all).stream(), Stream.of(this));
    }

    /// Those of `all` that it needs, directly or not, each after those that it needs itself.
    List<Module> needs(List<Module> all) {
        List<String> artifacts =
                dependencies.stream()
                        .filter(Module::isOurs)
                        .map(one -> element(one, "artifactId"))
                        .toList();
        return all.stream()
                .filter(other -> artifacts.contains(other.artifact))
                .flatMap(other -> other.withNeeds(all))
                .distinct()
                .toList();
    }

    /// Its dependencies on the work of others.
    List<String> libraries() {
        return dependencies.stream().filter(one -> !isOurs(one)).toList();
    }

    private static boolean isOurs(String dependency) {
        return dependency.contains(OURS);
    }

    /// The text of the first element `name` in `xml`; empty if there is none.
    static String element(String xml, String name) {
        Matcher found = Pattern.compile("<%s>([^<]*)<".formatted(name)).matcher(xml);
        return found.find() ? found.group(1) : "";
    }

    private static Stream<MatchResult> all(String xml, String pattern) {
        return Pattern.compile(pattern, Pattern.DOTALL).matcher(xml).results();
    }
}
