package proglog.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Each test runs in `.ci/run` or in exactly one step of `.ci/full`, and the table of paths agrees
/// with the files and with that script. The test sees the classes that are built; `.ci/run` builds
/// all.
final class StepsTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final List<Module> MODULES = Module.all(ROOT);
    private static final PathTable TABLE = PathTable.read(ROOT);
    private static final Pattern STEP = Pattern.compile("(?ms)^step_([a-z-]+)\\(\\)(.*?)^}");

    // Tests of other Maven projects, and what a step has to call to run them.
    private static final Map<String, String> OTHER_PROJECTS =
            Map.of(
                    "tools/fuzz/", "-pl tools/fuzz",
                    "tools/kafka-suites/", "-pl tools/kafka-suites",
                    "examples/orders/", "slow_tests", // ClientLibraryTest builds it
                    "examples/kafka-test/", "slow_tests", // TestBrokerProjectsTest builds it
                    "tools/checks/src/test/resources/kafka-test/", "slow_tests", // and these
                    "ch10-deploy/answer/files/", "slow_tests"); // Stage10gTest builds it

    // A reader fills this class in.
    private static final String BLANK = "course/stages/starter/files/";

    private static Map<String, String> bodies;
    private static List<String> files;
    private static List<TestClass> classes;

    @BeforeAll
    static void readTheCheckout() throws IOException {
        assumeThat(ROOT.resolve(".git")).as("a clone, whose files Git lists").exists();
        bodies =
                STEP.matcher(Files.readString(ROOT.resolve(".ci/full")))
                        .results()
                        .collect(Collectors.toMap(step -> step.group(1), step -> step.group(2)));
        Process git =
                new ProcessBuilder(
                                "git",
                                "-c",
                                "core.quotePath=off",
                                "ls-files",
                                "-co",
                                "--exclude-standard")
                        .directory(ROOT.toFile())
                        .start();
        try (var lines = git.inputReader()) {
            files = lines.lines().filter(file -> Files.exists(ROOT.resolve(file))).toList();
        }
        classes =
                chosen("--all", "--slow").stream()
                        .filter(test -> files.contains(test.source()))
                        .toList();
        assertThat(classes).isNotEmpty();
    }

    private static List<TestClass> chosen(String... words) {
        return Options.parse(words).choose(MODULES);
    }

    private static List<String> sources(List<TestClass> tests) {
        return tests.stream().map(TestClass::source).toList();
    }

    @Test
    void theGateRunsEachClassThatHasQuickTests() {
        List<TestClass> gate = new ArrayList<>(chosen());
        gate.addAll(chosen("--rest"));

        assertThat(Set.copyOf(gate)).isEqualTo(Set.copyOf(chosen("--all")));
        assertThat(gate)
                .as("classes for minutes, without the tag slow")
                .noneMatch(
                        test -> test.tags().contains("minutes") || test.tags().contains("longest"));
        assertThat(sources(gate))
                .containsAll(sources(classes.stream().filter(test -> !test.isSlow()).toList()));
    }

    @Test
    void oneStepRunsTheSlowTestsOfAClass() {
        assertThat(sources(classes.stream().filter(TestClass::isSlow).toList()))
                .filteredOn(source -> !body(source).contains("slow_tests"))
                .as("slow classes whose first step in %s runs no slow tests", PathTable.FILE)
                .isEmpty();
    }

    @Test
    void aStepGetsTheSlowClassesOfItsRowsAndNoOthers() {
        assertThat(chosen("--step", "slow-tests"))
                .allMatch(TestClass::isSlow)
                .extracting(TestClass::simpleName)
                .doesNotContain("ConsoleBrowserTest", "TortureTest")
                .containsAll(
                        classes.stream()
                                .filter(test -> test.isSlow() && test.module().isCalled("ch03"))
                                .map(TestClass::simpleName)
                                .toList());
    }

    @Test
    void eachTestsSourceBelongsToAModuleOrToAProjectThatAStepBuilds() {
        List<String> directories =
                MODULES.stream().map(module -> module.testSources() + "/").toList();

        assertThat(files)
                .filteredOn(file -> file.endsWith("Test.java") && !file.startsWith(BLANK))
                .filteredOn(file -> directories.stream().noneMatch(file::startsWith))
                .isNotEmpty()
                .allSatisfy(file ->
                        assertThat(OTHER_PROJECTS)
                                .as(file)
                                .anySatisfy((directory, call) -> {
                                    assertThat(file).startsWith(directory);
                                    assertThat(body(file)).contains(call);
                                }));
    }

    private static String body(String source) {
        return TABLE.step(source).map(bodies::get).orElse("");
    }

    @Test
    void eachFileHasARowAndEachRowAFile() {
        assertThat(files)
                .filteredOn(file -> TABLE.row(file).isEmpty())
                .as("files that no row of %s names", PathTable.FILE)
                .isEmpty();
        Set<String> used =
                files.stream()
                        .map(TABLE::row)
                        .flatMap(Optional::stream)
                        .map(PathTable.Row::glob)
                        .collect(Collectors.toSet());
        assertThat(
                        TABLE.rows().stream()
                                .map(PathTable.Row::glob)
                                .filter(glob -> !used.contains(glob)))
                .as("patterns that name no file, or only files of earlier rows")
                .isEmpty();
    }

    @Test
    void everyStepCoversTheVersionsOfTheLibraries() {
        assertThat(TABLE.row("pom.xml").orElseThrow().steps())
                .containsExactlyInAnyOrderElementsOf(bodies.keySet());
    }

    @Test
    void theTableThePageAndTheWorkflowHaveTheStepsOfTheScript() throws IOException {
        assertThat(TABLE.steps()).containsExactlyInAnyOrderElementsOf(bodies.keySet());
        assertThat(named("docs/development/checks.md", "(?m)^\\| `([a-z-]+)` "))
                .containsExactlyInAnyOrderElementsOf(bodies.keySet());
        assertThat(named(".github/workflows/full.yml", "(?m)^ {10}- ([a-z-]+)$"))
                .containsExactlyInAnyOrderElementsOf(bodies.keySet());
    }

    private static List<String> named(String file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(ROOT.resolve(file)))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
