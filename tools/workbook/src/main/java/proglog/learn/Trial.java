package proglog.learn;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Some tests to run on some classes. Immutable.
///
/// @param name to tell it from others by
/// @param variant classes that stand before all others in this trial only
/// @param tests full names of test classes
/// @param tag only tests with this tag
/// @param method only tests of this name
/// @param isToFail whether a failure is expected: it is over with the first, and a test that waits
///   for long has failed
record Trial(
        String name,
        List<Path> variant,
        List<String> tests,
        Optional<String> tag,
        Optional<String> method,
        boolean isToFail) {

    /// The test classes of stages, in order and up to the first failure.
    static Trial ofStages(List<String> tests) {
        return new Trial("stages", List.of(), tests, Optional.empty(), Optional.empty(), true);
    }

    /// The same on other classes.
    Trial on(List<Path> classes) {
        return new Trial(name, classes, tests, tag, method, isToFail);
    }

    /// All tests of a task.
    static Trial of(Exercise exercise) {
        return new Trial(
                exercise.task().toString(),
                List.of(),
                exercise.tests(),
                Optional.of(exercise.task().tag()),
                Optional.empty(),
                false);
    }

    /// The tests of a chapter that need all of its tasks together; most chapters have none.
    static Trial ofContracts(Chapter chapter) {
        return new Trial(
                "contract",
                List.of(),
                chapter.testsTagged("contract"),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    /// The same on other classes, on which something must fail.
    Trial failingOn(Path classes) {
        return new Trial(name, List.of(classes), tests, tag, method, true);
    }

    /// The same under another name.
    Trial called(String other) {
        return new Trial(other, variant, tests, tag, method, isToFail);
    }

    /// In the form in which the runner is told.
    String line() {
        return String.join(
                "\t",
                name,
                variant.isEmpty() ? "-" : new ClassPath(variant).toString(),
                String.join(",", tests),
                tag.orElse("-"),
                method.orElse("-"),
                String.valueOf(isToFail));
    }
}
