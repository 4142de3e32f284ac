package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The files of a reader who solved every task of a release pass today's tests of those tasks.
@Tag("slow")
final class EarlierTasksTest {

    // Since the second release, these tasks ask for other messages and for IPv6 addresses.
    private static final Map<String, Set<String>> STRICTER_TASKS =
            Map.of("81fc90d", Set.of("5.3", "7.2", "10.1"));

    @TempDir private Path reader;

    @Timeout(1800)
    @ParameterizedTest(name = "release {0}")
    @MethodSource(EarlierVersionsTest.RELEASES)
    void passesItsTasks(String release) throws IOException {
        Workbook workbook = EarlierVersionsTest.installed(release, reader);
        Map<String, List<String>> failed = new TreeMap<>();
        for (Chapter chapter : workbook.course().modules()) {
            Set<TaskId> blank = EarlierVersionsTest.compiled(workbook, chapter).blank();
            List<Exercise> written =
                    chapter.exercises().stream()
                            .filter(one -> !blank.contains(one.task()))
                            .toList();
            ClassPath classes = chapter.classPath().behind(List.of(workbook.classes(chapter)));
            TestProcess.Outcome outcome =
                    new TestProcess(
                                    ReleasedStarters.ROOT,
                                    chapter,
                                    classes,
                                    reader.resolve("run"),
                                    Duration.ofMinutes(10))
                            .run(written.stream().map(Trial::of).toList());
            for (Exercise exercise : written) {
                Findings findings = new Findings(exercise, outcome);
                if (!findings.isGreen()) {
                    failed.put(exercise.id(), findings.firstFailure());
                }
            }
        }
        assertThat(failed.keySet())
                .as("%s", failed)
                .isEqualTo(STRICTER_TASKS.getOrDefault(release, Set.of()));
    }
}
