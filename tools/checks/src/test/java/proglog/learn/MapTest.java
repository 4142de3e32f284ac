package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.learn.CourseMap.FULL;
import static proglog.learn.CourseMap.MAIN;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The map agrees with the lessons and with its picture, and each road is complete in itself.
@Tag("rule")
final class MapTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private final Course course = new Course(ROOT, ROOT);
    private final CourseMap map = CourseMap.of(course);

    @Test
    void hasALineForEachStageAndNoOther() {
        assertThat(map.places().keySet())
                .containsExactlyInAnyOrderElementsOf(map.stages().stream().map(Stage::id).toList());
    }

    @Test
    void letsAStageNeedOnlyEarlierStages() {
        for (Stage stage : map.stages()) {
            List<String> earlier =
                    map.stages().stream()
                            .takeWhile(one -> !one.equals(stage))
                            .map(Stage::id)
                            .toList();
            assertThat(map.place(stage).needs()).as(stage.name()).isSubsetOf(earlier);
            assertThat(map.place(stage).origin().stream())
                    .as(stage.name())
                    .isSubsetOf(map.places().keySet());
        }
    }

    @Test
    void hasAShortMainRoadThatNeedsNothingElse() {
        List<Stage> main = map.on(MAIN);

        assertThat(map.upToTheExam()).hasSizeLessThan(40);
        assertThat(map.withNeeds(main)).isEqualTo(main);
    }

    @Test
    void hasAFullRoadThatNeedsNoSideTrip() {
        List<Stage> full = Stream.concat(map.on(MAIN).stream(), map.on(FULL).stream()).toList();

        assertThat(map.withNeeds(full)).hasSameElementsAs(full);
    }

    @Test
    void hasTheWordsOfTheReadmesTable() {
        String readme = Chapter.read(ROOT.resolve("README.md"));
        for (Chapter chapter : course.chapters()) {
            assertThat(readme)
                    .contains(
                            "| %s | [%s](%s/README.md) |"
                                    .formatted(chapter.number(), chapter.title(), chapter.name()));
        }
    }

    @Test
    void findsEachStageByItsName() {
        StageNames names = new StageNames(map.stages());

        assertThat(map.stages()).allMatch(stage -> names.required(stage.shortName()).equals(stage));
    }

    @Test
    void isWhatThePicturesShow() {
        ProjectFiles drawn = ProjectFiles.NONE.with("docs/map.svg", MapPicture.of(map));
        for (Chapter chapter : course.chapters()) {
            drawn = drawn.with(chapter.name() + "/system.svg", SystemPicture.of(map, chapter));
        }
        drawn.writeTo(Path.of("target/pictures"));

        drawn.texts()
                .forEach((name, text) ->
                        assertThat(Chapter.read(ROOT.resolve(name)))
                                .withFailMessage(
                                        "%s is outdated: cp -r tools/checks/target/pictures/* .",
                                        name)
                                .isEqualTo(text));
    }
}
