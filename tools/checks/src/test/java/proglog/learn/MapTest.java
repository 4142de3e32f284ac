package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.learn.CourseMap.FULL;
import static proglog.learn.CourseMap.MAIN;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The map agrees with the lessons and with its picture, and each road is complete in itself.
final class MapTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private final CourseMap map = CourseMap.of(new Course(ROOT, ROOT));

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

        assertThat(main).hasSizeLessThan(40);
        assertThat(map.withNeeds(main)).isEqualTo(main);
    }

    @Test
    void hasAFullRoadThatNeedsNoSideTrip() {
        List<Stage> full = Stream.concat(map.on(MAIN).stream(), map.on(FULL).stream()).toList();

        assertThat(map.withNeeds(full)).hasSameElementsAs(full);
    }

    @Test
    void isWhatThePictureShows() throws IOException {
        Path drawn = Files.writeString(Path.of("target/map.svg"), MapPicture.of(map));

        assertThat(Chapter.read(ROOT.resolve("docs/map.svg")))
                .withFailMessage("docs/map.svg is outdated; copy tools/checks/%s over it", drawn)
                .isEqualTo(Chapter.read(drawn));
    }
}
