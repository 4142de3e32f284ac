package proglog.suite;

import java.util.List;

/// Classes that may run side by side, in `jobs` JVMs. Immutable.
record Stage(List<TestClass> tests, int jobs) {

    private static final int NODES = 3;

    /// The [rules][TestClass#isRule] in one JVM, then the light classes, and then the
    /// [heavy][TestClass#isHeavy] ones, which count as a JVM for each node.
    ///
    /// Linux shares processors among sessions and control groups before it shares them among their
    /// threads (`man 7 sched`, autogroup). Each node of `./proglog up` is a session, so beside
    /// three of them all containers together get a fifth of the time, and so do all other tests.
    static List<Stage> of(List<TestClass> tests, int jobs) {
        return List.of(
                new Stage(tests.stream().filter(TestClass::isRule).toList(), 1),
                new Stage(
                        tests.stream().filter(test -> !test.isRule() && !test.isHeavy()).toList(),
                        jobs),
                new Stage(
                        tests.stream().filter(TestClass::isHeavy).toList(),
                        Math.max(1, jobs / NODES)));
    }

    List<Module> modules() {
        return tests.stream().map(TestClass::module).distinct().toList();
    }
}
