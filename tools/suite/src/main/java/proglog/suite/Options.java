package proglog.suite;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// What `./proglog test` was asked for. Immutable.
///
/// @param names modules and classes; none means all that `scope` has
/// @param step of `.ci/full`, if only its slow tests are to run
/// @param jobs how many JVMs run side by side
record Options(
        Scope scope,
        List<String> names,
        Optional<String> step,
        SlowTests slow,
        boolean withTimes,
        int jobs) {

    static final String USAGE =
            """
            Usage: ./proglog test [options] [chapter or test class ...]

              ./proglog test             the rules, then the quick tests of every chapter and example; needs only a JDK
              ./proglog test ch03        one chapter with its long cases, and the model answers of its stages (an example: kv)
              ./proglog test FrameTest   one class

              --rules      only the formatter's check and the rules: structure and pages
              --all        all that is not slow: long cases, what needs Node or root, and the project's tools, too
              --rest       what --all has and ./proglog test has not
              --slow       tests that take minutes, or start containers or a browser, too
              --only-slow  only the tests that --slow adds
              --step <s>   only the slow tests of that step of .ci/full
              --times      print where the time went: by module, and the slowest classes
              --jobs <n>   how many JVMs run side by side (default: one or two more than there are processors)

            Other options are Maven's: ./proglog test -Pslow is ./mvnw verify -Pslow.
            """;

    /// Which modules take part, and with which of their tests.
    enum Scope {
        RULES,
        COURSE,
        REST,
        ALL
    }

    /// Fails with a line for the user.
    static Options parse(String[] args) {
        Scope scope = Scope.COURSE;
        SlowTests slow = SlowTests.EXCLUDED;
        boolean withTimes = false;
        Optional<Integer> jobs = Optional.empty();
        Optional<String> step = Optional.empty();
        List<String> names = new ArrayList<>();
        List<String> words = new ArrayList<>(Arrays.asList(args));
        while (!words.isEmpty()) {
            String word = words.removeFirst();
            switch (word) {
                case "--rules" -> scope = Scope.RULES;
                case "--all" -> scope = Scope.ALL;
                case "--rest" -> scope = Scope.REST;
                case "--slow" -> slow = SlowTests.INCLUDED;
                case "--only-slow" -> slow = SlowTests.ONLY;
                case "--step" -> {
                    scope = Scope.ALL;
                    slow = SlowTests.ONLY;
                    step = Optional.of(words.isEmpty() ? "" : words.removeFirst());
                }
                case "--times" -> withTimes = true;
                case "--jobs" -> jobs = Optional.of(number(words));
                default -> {
                    if (word.startsWith("-")) {
                        throw new IllegalArgumentException("unknown option " + word);
                    }
                    names.add(word);
                }
            }
        }
        // Tests wait, those of the course for half of their time.
        int usual = Runtime.getRuntime().availableProcessors() + (scope == Scope.COURSE ? 2 : 1);
        return new Options(scope, List.copyOf(names), step, slow, withTimes, jobs.orElse(usual));
    }

    private static int number(List<String> words) {
        String given = words.isEmpty() ? "" : words.removeFirst();
        if (!given.matches("[1-9]\\d?")) {
            throw new IllegalArgumentException("--jobs needs a number from 1 to 99");
        }
        return Integer.parseInt(given);
    }

    boolean withSlow() {
        return slow != SlowTests.EXCLUDED;
    }

    /// Which tests of a module are run. One that is named is run whole, as far as this machine can.
    Selection selection(Module module) {
        if (!names.isEmpty()) {
            return scope == Scope.COURSE && module.isCourse() ? Selection.PLAIN : Selection.ALL;
        }
        return switch (scope) {
            case RULES, COURSE -> withSlow() ? Selection.PLAIN : Selection.QUICK;
            case REST -> module.isCourse() ? Selection.REST : Selection.ALL;
            case ALL -> Selection.ALL;
        };
    }

    /// A line for the user if no test has passed, or none of something that was named.
    Optional<String> missing(List<ClassResult> results) {
        List<TestClass> ran =
                results.stream()
                        .filter(result -> result.passed() > 0)
                        .map(ClassResult::test)
                        .toList();
        List<String> idle =
                names.stream()
                        .filter(name ->
                                ran.stream()
                                        .noneMatch(test ->
                                                test.isCalled(name) || test.belongsTo(name)))
                        .toList();
        if (!ran.isEmpty() && idle.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "no test ran%s%s%s"
                        .formatted(
                                idle.isEmpty() ? "" : " of " + String.join(", ", idle),
                                withSlow() ? "" : "; --slow adds those that take minutes",
                                scope == Scope.COURSE
                                        ? "; --all adds those that need more than a JDK"
                                        : ""));
    }

    /// The classes to run, of all that there are. Fails with a line for the user.
    List<TestClass> choose(List<Module> modules) {
        List<TestClass> all =
                modules.stream()
                        .flatMap(module -> TestClass.of(module, withSlow()).stream())
                        .toList();
        if (step.isPresent()) {
            return ofStep(step.get(), all, PathTable.read(modules.getFirst().root()));
        }
        if (names.isEmpty()) {
            return all.stream()
                    .filter(this::isInScope)
                    .filter(test -> withSlow() || !test.isSlow())
                    .filter(test -> selection(test.module()).takes(test))
                    .toList();
        }
        List<TestClass> chosen = new ArrayList<>();
        for (String name : names) {
            List<TestClass> called =
                    all.stream()
                            .filter(test -> test.belongsTo(name) || test.isCalled(name))
                            .toList();
            if (called.isEmpty()) {
                throw new IllegalArgumentException(
                        "no chapter, example or test class is called " + name);
            }
            called.stream()
                    .filter(test -> test.isCalled(name) || selection(test.module()).takes(test))
                    .forEach(chosen::add);
        }
        return chosen.stream().distinct().toList();
    }

    private List<TestClass> ofStep(String name, List<TestClass> all, PathTable table) {
        if (!names.isEmpty()) {
            throw new IllegalArgumentException("--step takes one step, and no chapter or class");
        }
        List<TestClass> tests =
                all.stream()
                        .filter(test -> test.isSlow() && table.step(test.source()).equals(step))
                        .toList();
        if (tests.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s gives no slow test to a step '%s'".formatted(PathTable.FILE, name));
        }
        return tests;
    }

    private boolean isInScope(TestClass test) {
        return switch (scope) {
            case RULES -> test.isRule();
            case COURSE -> test.isRule() || test.module().isCourse();
            case REST -> !test.isRule();
            case ALL -> true;
        };
    }
}
