package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The files of a reader who solved every task of a release fit today's course.
///
/// If one does not compile, a change has removed or renamed something that a released task's body
/// uses. Restore that; decision 46 has the rule.
@Tag("slow")
final class EarlierVersionsTest {

    static final String RELEASES = "proglog.learn.ReleasedStarters#releases";

    // The tasks that have got methods or files since a release.
    private static final Map<String, String> NEWER_TASKS =
            Map.of(
                    "81fc90d", "3.4 4.4 8a 8b 8c 8d 8e 8f 8g 10.8 10.9",
                    "9ac89fc7", "10.8 10.9",
                    "cd478c48", "10.8 10.9");

    @TempDir private Path reader;

    @ParameterizedTest(name = "release {0}")
    @MethodSource(RELEASES)
    void compilesAndLinks(String release) throws IOException {
        Workbook workbook = installed(release, reader);
        List<String> blank = new ArrayList<>();
        for (Chapter chapter : workbook.course().modules()) {
            Overlay overlay = compiled(workbook, chapter);

            assertThat(overlay.notes()).as("tasks that do not run, and unknown starters").isEmpty();
            assertThat(MissingMembers.of(workbook.classes(chapter), chapter.classPath())).isEmpty();
            overlay.blank().forEach(task -> blank.add(task.toString()));
        }
        assertThat(String.join(" ", blank)).isEqualTo(NEWER_TASKS.getOrDefault(release, ""));
    }

    static Workbook installed(String release, Path reader) throws IOException {
        ReleasedStarters.install(release, reader);
        return new Workbook(new Course(ReleasedStarters.ROOT, reader), InstantSource.system());
    }

    static Overlay compiled(Workbook workbook, Chapter chapter) {
        Overlay overlay = Overlay.of(chapter, workbook.desk(chapter), _ -> false);
        overlay.compile(chapter.classPath(), workbook.classes(chapter));
        return overlay;
    }
}
