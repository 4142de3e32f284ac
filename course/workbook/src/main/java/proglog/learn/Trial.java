package proglog.learn;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The tests of some stages, to run on some classes, in order and up to the first failure.
/// Immutable.
///
/// @param name to tell it from others by
/// @param variant classes that only this trial has
/// @param tests full names of test classes
/// @param tags only tests that match this tag expression of JUnit
/// @param properties system properties of this trial only, as `-Dname=value`
record Trial(
        String name, List<Path> variant, List<String> tests, String tags, List<String> properties) {

    static Trial of(List<Stage> stages, Answers answers) {
        List<String> tests = stages.stream().map(answers::test).toList();
        return new Trial("stages", List.of(), tests, "!slow", List.of());
    }

    /// The same on other classes.
    Trial on(List<Path> classes) {
        return new Trial(name, classes, tests, tags, properties);
    }

    /// The same under another name.
    Trial called(String other) {
        return new Trial(other, variant, tests, tags, properties);
    }

    /// Those of its tests that also match the tag expression `more`.
    Trial tagged(String more) {
        return new Trial(name, variant, tests, tags + " & " + more, properties);
    }

    /// The same with a system property, as `-Dname=value`.
    Trial with(String property) {
        List<String> all = Stream.concat(properties.stream(), Stream.of(property)).toList();
        return new Trial(name, variant, tests, tags, all);
    }

    /// In the form in which the runner is told.
    String line() {
        Stream<String> cells =
                Stream.of(
                        name,
                        variant.isEmpty() ? "-" : new ClassPath(variant).toString(),
                        String.join(",", tests),
                        tags);
        return String.join("\t", Stream.concat(cells, properties.stream()).toList());
    }
}
