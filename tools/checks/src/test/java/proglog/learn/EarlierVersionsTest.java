package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
    @MethodSource("proglog.learn.ReleasedStarters#releases")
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

    // Most tasks have the same code in several releases, and each version of a task runs once.
    @Test
    @Tag("slow")
    @Timeout(value = 3, unit = TimeUnit.HOURS) // a backstop: each chapter's tests have a bound
    void passesItsTasks() throws IOException {
        Set<String> tested = new HashSet<>();
        for (String release : ReleasedStarters.releases()) {
            Map<String, List<String>> failed = failures(installed(release), tested);

            assertThat(failed.keySet())
                    .as("release %s: %s", release, failed)
                    .isEqualTo(STRICTER_TASKS.getOrDefault(release, Set.of()));
        }
    }

    // Runs the tasks whose versions are not in `tested`, and adds those.
    private Map<String, List<String>> failures(Workbook workbook, Set<String> tested) {
        Map<String, List<String>> failed = new TreeMap<>();
        for (Chapter chapter : workbook.course().modules()) {
            Set<TaskId> blank = compiled(workbook, chapter).blank();
            List<Exercise> untested = new ArrayList<>();
            for (Exercise exercise : chapter.exercises()) {
                if (!blank.contains(exercise.task())
                        && tested.add(version(workbook.desk(chapter), exercise))) {
                    untested.add(exercise);
                }
            }
            if (untested.isEmpty()) {
                continue;
            }
            ClassPath classes = chapter.classPath().behind(List.of(workbook.classes(chapter)));
            TestProcess.Outcome outcome =
                    new TestProcess(
                                    ReleasedStarters.ROOT,
                                    chapter,
                                    classes,
                                    reader.resolve("run"),
                                    Duration.ofMinutes(10))
                            .run(untested.stream().map(Trial::of).toList());
            for (Exercise exercise : untested) {
                Findings findings = new Findings(exercise, outcome);
                if (!findings.isGreen()) {
                    failed.put(exercise.id(), findings.firstFailure());
                }
            }
        }
        return failed;
    }

    // The task, and the reader's files of it without comments and layout.
    private static String version(Desk desk, Exercise exercise) {
        return exercise.files().stream()
                .flatMap(file -> desk.file(file.name()).stream())
                .map(own -> own.text().replaceAll("(?m)^\\s*//.*$|\\s", ""))
                .collect(Collectors.joining("", exercise.id(), ""));
    }

    private Workbook installed(String release) throws IOException {
        Path home = Files.createDirectory(reader.resolve(release));
        ReleasedStarters.install(release, home);
        return new Workbook(new Course(ReleasedStarters.ROOT, home), InstantSource.system());
    }

    private static Overlay compiled(Workbook workbook, Chapter chapter) {
        Overlay overlay = Overlay.of(chapter, workbook.desk(chapter), _ -> false);
        overlay.compile(chapter.classPath(), workbook.classes(chapter));
        return overlay;
    }
}
