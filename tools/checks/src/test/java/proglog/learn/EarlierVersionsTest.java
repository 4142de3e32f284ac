package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The files of a reader who solved every task of a release fit today's course.
///
/// If one does not compile, a change has removed or renamed something that a released task's body
/// uses. Restore that; decision 46 has the rule.
@Tag("seconds")
final class EarlierVersionsTest {

    private static final String RELEASES = "proglog.learn.ReleasedStarters#releases";

    // The tasks that have got methods or files since a release.
    private static final Map<String, String> NEWER_TASKS =
            Map.of(
                    "81fc90d", "3.4 4.4 8a 8b 8c 8d 8e 8f 8g 10.8 10.9",
                    "9ac89fc7", "10.8 10.9",
                    "cd478c48", "10.8 10.9");

    // Since the second release, these tasks ask for other messages and for IPv6 addresses.
    private static final Map<String, Set<String>> STRICTER_TASKS =
            Map.of("81fc90d", Set.of("5.3", "7.2", "10.1"));

    @TempDir private Path reader;

    @ParameterizedTest(name = "release {0}")
    @MethodSource(RELEASES)
    void compilesAndLinks(String release) throws IOException {
        Workbook workbook = installed(release);
        List<String> blank = new ArrayList<>();
        for (Chapter chapter : workbook.course().modules()) {
            Overlay overlay = compiled(workbook, chapter);

            assertThat(overlay.notes()).as("tasks that do not run, and unknown starters").isEmpty();
            assertThat(MissingMembers.of(workbook.classes(chapter), chapter.classPath())).isEmpty();
            overlay.blank().forEach(task -> blank.add(task.toString()));
        }
        assertThat(String.join(" ", blank)).isEqualTo(NEWER_TASKS.getOrDefault(release, ""));
    }

    @Tag("slow")
    @Timeout(1800)
    @ParameterizedTest(name = "release {0}")
    @MethodSource(RELEASES)
    void passesItsTasks(String release) throws IOException {
        Workbook workbook = installed(release);
        Map<String, List<String>> failed = new TreeMap<>();
        for (Chapter chapter : workbook.course().modules()) {
            Set<TaskId> blank = compiled(workbook, chapter).blank();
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

    private Workbook installed(String release) throws IOException {
        ReleasedStarters.install(release, reader);
        return new Workbook(new Course(ReleasedStarters.ROOT, reader), InstantSource.system());
    }

    private static Overlay compiled(Workbook workbook, Chapter chapter) {
        Overlay overlay = Overlay.of(chapter, workbook.desk(chapter), _ -> false);
        overlay.compile(chapter.classPath(), workbook.classes(chapter));
        return overlay;
    }
}
