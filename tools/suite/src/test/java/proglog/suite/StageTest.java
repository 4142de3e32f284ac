package proglog.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StageTest {

    @ParameterizedTest
    @CsvSource({"1, 1", "3, 1", "4, 1", "9, 3"})
    void runsTheRulesFirstAndLongTestsOfClustersLast(int jobs, int heavyJobs) {
        Module module = new Module(Path.of("root"), "checks");
        TestClass heavy = new TestClass(module, "A", Set.of("cluster", "minutes"), false);
        TestClass cluster = new TestClass(module, "B", Set.of("cluster"), false);
        TestClass book = new TestClass(module, "C", Set.of("minutes"), false);
        TestClass rule = new TestClass(module, "D", Set.of("rule"), false);

        assertThat(Stage.of(List.of(heavy, cluster, book, rule), jobs))
                .containsExactly(
                        new Stage(List.of(rule), 1),
                        new Stage(List.of(cluster, book), jobs),
                        new Stage(List.of(heavy), heavyJobs));
    }
}
