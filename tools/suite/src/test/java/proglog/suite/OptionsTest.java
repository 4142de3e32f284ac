package proglog.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OptionsTest {

    private static final List<Module> MODULES =
            Module.all(Path.of("../..").toAbsolutePath().normalize());

    private static List<String> chosen(String... words) {
        return Options.parse(words).choose(MODULES).stream().map(TestClass::simpleName).toList();
    }

    @Test
    void aClassIsFoundByItsName() {
        assertThat(chosen("OptionsTest")).containsExactly("OptionsTest");
        assertThat(chosen("proglog.suite.OptionsTest")).containsExactly("OptionsTest");
        assertThat(chosen("suite")).contains("OptionsTest", "WorkerProcessTest");
    }

    @Test
    void aStageIsTestedWithItsChapter() {
        Module answers = new Module(Path.of("root"), "course/stages/answers");
        TestClass stage = new TestClass(answers, "mylog.http.Stage1aTest", Set.of(), false);

        assertThat(answers.isCourse()).isTrue();
        assertThat(List.of("ch01", "ch01-http-log", "answers")).allMatch(stage::belongsTo);
        assertThat(List.of("ch10", "ch03", "ch10-deploy")).noneMatch(stage::belongsTo);
    }

    @Test
    void theSimulatorIsTestedWithChapter8() {
        Module simulator = new Module(Path.of("root"), "ch08-consensus/simulator");
        TestClass test = new TestClass(simulator, "proglog.raft.sim.LadderTest", Set.of(), false);

        assertThat(simulator.isCourse()).isTrue();
        assertThat(List.of("ch08", "ch08-consensus", "simulator")).allMatch(test::belongsTo);
        assertThat(List.of("ch09", "jraft")).noneMatch(test::belongsTo);
    }

    @Test
    void theCourseNeedsOnlyAJdkAndTheRestHasAllElse() {
        Module chapter = new Module(Path.of("root"), "ch03-storage");
        Module tool = new Module(Path.of("root"), "torture");

        assertThat(Options.parse(new String[0]).selection(chapter)).isEqualTo(Selection.QUICK);
        assertThat(Options.parse(new String[] {"ch03"}).selection(chapter))
                .isEqualTo(Selection.PLAIN);
        assertThat(Options.parse(new String[] {"--rest"}).selection(chapter))
                .isEqualTo(Selection.REST);
        assertThat(Options.parse(new String[] {"--rest"}).selection(tool)).isEqualTo(Selection.ALL);
        assertThat(Options.parse(new String[] {"--all"}).selection(chapter))
                .isEqualTo(Selection.ALL);
    }

    @Test
    void aRunWithoutATestIsNoSuccess() {
        Options two = Options.parse(new String[] {"OptionsTest", "StageTest"});
        List<TestClass> tests = two.choose(MODULES);

        assertThat(two.missing(List.of(result(tests.get(0), 1), result(tests.get(1), 1))))
                .isEmpty();
        assertThat(
                        two.missing(List.of(result(tests.get(0), 1), result(tests.get(1), 0)))
                                .orElseThrow())
                .startsWith("no test ran of StageTest; --slow adds");
        assertThat(Options.parse(new String[0]).missing(List.of())).isPresent();
    }

    private static ClassResult result(TestClass test, int passed) {
        return new ClassResult(test, passed, List.of(), List.of(), Duration.ZERO, Duration.ZERO);
    }

    @ParameterizedTest
    @CsvSource({
        "--fast, unknown option --fast",
        "--jobs, --jobs needs a number from 1 to 99",
        "--step, .ci/paths.txt gives no slow test to a step ''",
        "NoSuchTest, 'no chapter, example or test class is called NoSuchTest'"
    })
    void refusesWhatThereIsNot(String word, String reason) {
        assertThatThrownBy(() -> chosen(word)).hasMessage(reason);
    }
}
