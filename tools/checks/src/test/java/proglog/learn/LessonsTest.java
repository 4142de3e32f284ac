package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.learn.CourseMap.FULL;
import static proglog.learn.CourseMap.MAIN;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A road reads as one text, which calls the stages by their names.
@Tag("rule")
final class LessonsTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    // Not a part of a path or of a longer word, and not a byte in a row of hexadecimal bytes.
    private static final Pattern CODE =
            Pattern.compile(
                    "(?<![\\w/.=-]|\\b\\p{XDigit}{2} )\\d{1,2}[a-z](?![\\w/-]| \\p{XDigit}{2}\\b)");
    private static final Pattern COMMAND =
            Pattern.compile("\\./learn (?:check|run|start|hint|solution) ([a-z][a-z-]*)");

    private final Course course = new Course(ROOT, ROOT);
    private final CourseMap map = CourseMap.of(course);

    @Test
    void theRoadsPagesHaveItsStagesInOrderAndNoOthers() {
        for (Chapter chapter : course.chapters()) {
            boolean isMain = map.on(MAIN).stream().anyMatch(chapter.stages()::contains);
            List<String> road =
                    map.on(isMain ? MAIN : FULL).stream()
                            .filter(chapter.stages()::contains)
                            .map(stage -> "### " + stage.section().place())
                            .toList();

            assertThat(
                            chapter.road().stream()
                                    .flatMap(name -> page(chapter, name).lines())
                                    .filter(line -> line.startsWith("### Stage ")))
                    .as(chapter.name())
                    .containsExactlyElementsOf(road);
        }
    }

    @Test
    void aChapterOpensWithTheSystemAndEachPageEndsWithQuestionsAndTheWayOn() {
        for (Chapter chapter : course.chapters()) {
            List<String> road = chapter.road();
            assertThat(sections(chapter, Section.README).getFirst())
                    .as(chapter.name())
                    .contains("](system.svg)");
            for (int i = 0; i < road.size(); i++) {
                assertThat(sections(chapter, road.get(i)).getLast())
                        .as("%s/%s", chapter.name(), road.get(i))
                        .startsWith("Questions")
                        .contains(i + 1 < road.size() ? road.get(i + 1) + ")" : "");
            }
        }
    }

    @Test
    void eachStageSaysWhatItsChecksDo() {
        assertThat(
                        map.stages().stream()
                                .filter(stage ->
                                        !stage.lesson().contains("**What the checks do.**"))
                                .map(Stage::name))
                .isEmpty();
    }

    @Test
    void aPageOffTheMainRoadSaysHowToGetItsFiles() {
        assertThat(
                        map.stages().stream()
                                .filter(stage -> !map.place(stage).way().equals(MAIN))
                                .filter(stage ->
                                        !page(stage.chapter(), stage.section().page())
                                                .matches(
                                                        "(?s).*\\./learn (start [a-z]|road"
                                                                + " full).*"))
                                .map(Stage::name))
                .isEmpty();
    }

    @Test
    void lessonsAndHintsShowNoCodes() {
        assertThat(
                        lines().filter(line ->
                                CODE.matcher(line)
                                        .results()
                                        .anyMatch(code -> map.places().containsKey(code.group()))))
                .isEmpty();
    }

    @Test
    void theirCommandsNameStagesThatExist() {
        StageNames names = new StageNames(map.stages());

        assertThat(
                        lines().flatMap(line -> COMMAND.matcher(line).results())
                                .map(command -> command.group(1)))
                .isNotEmpty()
                .allMatch(name -> name.equals("all") || names.find(name).isPresent());
    }

    // A reader in an IDE sees the code in the name of the class.
    @Test
    void eachTestNamesItsStage() {
        ProjectFiles starter = new Answers(course).starter();

        assertThat(
                        map.stages().stream()
                                .filter(stage ->
                                        starter.named(stage::isTestedIn)
                                                .having("/// Stage " + stage.shortName())
                                                .texts()
                                                .isEmpty())
                                .map(Stage::test))
                .isEmpty();
    }

    private Stream<String> lines() {
        Stream<String> pages =
                course.chapters().stream()
                        .flatMap(chapter ->
                                chapter.pages().stream().map(name -> page(chapter, name)));
        return Stream.concat(pages, map.stages().stream().map(Stage::hints).map(Chapter::read))
                .flatMap(String::lines);
    }

    private static List<String> sections(Chapter chapter, String name) {
        return List.of(page(chapter, name).split("\n## ", -1));
    }

    private static String page(Chapter chapter, String name) {
        return Chapter.read(chapter.folder().resolve(name));
    }
}
