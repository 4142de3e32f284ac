package proglog.learn;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Some tests to run on some classes. Immutable.
///
/// @param name to tell it from others by
/// @param variant classes that stand before all others in this trial only
/// @param tests full names of test classes
/// @param tags only tests that match this tag expression of JUnit
/// @param method only tests of this name
/// @param isToFail whether a failure is expected: it is over with the first, and a test that waits
///   for long has failed
/// @param properties system properties of this trial only, as `-Dname=value`
record Trial(
        String name,
        List<Path> variant,
        List<String> tests,
        String tags,
        Optional<String> method,
        boolean isToFail,
        List<String> properties) {

    // A reader of the tasks has only a JDK, and waits.
    private static final String QUICK = "!slow & !external";

    /// The test classes of stages, in order and up to the first failure.
    static Trial ofStages(List<String> tests) {
        return new Trial("stages", List.of(), tests, "!slow", Optional.empty(), true, List.of());
    }

    /// All tests of a task.
    static Trial of(Exercise exercise) {
        return of(exercise.id(), exercise.tests(), Optional.empty()).tagged(exercise.task().tag());
    }

    /// The tests of a chapter that need all of its tasks together; most chapters have none.
    static Trial ofContracts(Chapter chapter) {
        return of("contract", chapter.testsTagged("contract"), Optional.empty());
    }

    static Trial of(String name, List<String> tests, Optional<String> method) {
        return new Trial(name, List.of(), tests, QUICK, method, false, List.of());
    }

    /// The same on other classes.
    Trial on(List<Path> classes) {
        return new Trial(name, classes, tests, tags, method, isToFail, properties);
    }

    /// The same on other classes, on which something must fail.
    Trial failingOn(Path classes) {
        return new Trial(name, List.of(classes), tests, tags, method, true, properties);
    }

    /// The same under another name.
    Trial called(String other) {
        return new Trial(other, variant, tests, tags, method, isToFail, properties);
    }

    /// Those of its tests that also match the tag expression `more`.
    Trial tagged(String more) {
        return new Trial(name, variant, tests, tags + " & " + more, method, isToFail, properties);
    }

    /// The same with a system property, as `-Dname=value`.
    Trial with(String property) {
        List<String> all = Stream.concat(properties.stream(), Stream.of(property)).toList();
        return new Trial(name, variant, tests, tags, method, isToFail, all);
    }

    /// In the form in which the runner is told.
    String line() {
        Stream<String> cells =
                Stream.of(
                        name,
                        variant.isEmpty() ? "-" : new ClassPath(variant).toString(),
                        String.join(",", tests),
                        tags,
                        method.orElse("-"),
                        String.valueOf(isToFail));
        return String.join("\t", Stream.concat(cells, properties.stream()).toList());
    }
}
