package proglog.learn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tells Maven and IDEs where the reader is, in the project's settings for JUnit. The course's
/// class `RoadOrder` reads them. A file that the reader has made stays as it is.
record TestPlan(Project project) {

    static final String FILE = "src/test/resources/junit-platform.properties";

    private static final String KEY = "proglog.stages.";
    private static final String GENERATOR = "junit.jupiter.displayname.generator.default";
    private static final String SETTINGS =
            """
            # A run of all tests follows your road, and skips what comes after the first stage that fails.
            # ./learn rewrites the lines that begin with "proglog.stages.", and keeps all others.
            junit.jupiter.testclass.order.default = proglog.course.RoadOrder
            junit.jupiter.extensions.autodetection.enabled = true
            junit.jupiter.extensions.autodetection.include = proglog.course.RoadOrder
            """;

    /// Writes the file without any stages, if it is missing.
    void create() {
        if (!Files.exists(project.folder().resolve(FILE))) {
            write(SETTINGS);
        }
    }

    /// Lists the stages as they stand now.
    void refresh() {
        Path file = project.folder().resolve(FILE);
        String before = Files.exists(file) ? Chapter.read(file) : "";
        if (!before.contains(KEY)) {
            return;
        }
        Route route = project.route();
        String after =
                Stream.of(
                                before.lines().filter(line -> !line.startsWith(KEY)),
                                Stream.of(GENERATOR + " = proglog.course.StageTitles")
                                        .filter(_ -> !before.contains(GENERATOR)),
                                parts(route),
                                titles(route))
                        .flatMap(lines -> lines)
                        .collect(Collectors.joining("\n", "", "\n"));
        if (!after.equals(before)) {
            write(after);
        }
    }

    private static Stream<String> titles(Route route) {
        Map<Integer, Integer> counts = new HashMap<>();
        List<String> titles = new ArrayList<>();
        for (Stage stage : route.map().stages()) {
            int chapter = stage.chapter().number();
            int place = counts.merge(chapter, 1, Integer::sum);
            if (!route.isMissing(stage)) {
                titles.add(
                        String.format(
                                Locale.ROOT,
                                "%stitle.%s = %02d.%02d %s",
                                KEY,
                                stage.test(),
                                chapter,
                                place,
                                stage.shortName()));
            }
        }
        return titles.stream();
    }

    private static Stream<String> parts(Route route) {
        Road road = route.road();
        List<Stage> unfinished = unfinished(route);
        List<Stage> detour = road.detour();
        List<Stage> skipped = new ArrayList<>(road.skipped());
        skipped.removeAll(road.overlooked());
        Predicate<Stage> isAhead = stage -> road.has(stage) && !skipped.contains(stage);
        List<Stage> held =
                route.map().stages().stream().filter(stage -> !route.isMissing(stage)).toList();
        return Stream.of(
                line("behind", held.stream().filter(stage -> !unfinished.contains(stage))),
                line("detour", detour.stream()),
                line("ahead", unfinished.stream().filter(isAhead)),
                line(
                        "aside",
                        held.stream()
                                .filter(unfinished::contains)
                                .filter(isAhead.negate())
                                .filter(stage -> !detour.contains(stage))));
    }

    // The open stages, and those whose taken answer cannot pass before an open stage is written.
    private static List<Stage> unfinished(Route route) {
        List<Stage> unfinished = new ArrayList<>();
        for (Stage stage : route.map().stages()) {
            if (route.isOpen(stage)
                    || route.map().needs(stage).stream().anyMatch(unfinished::contains)) {
                unfinished.add(stage);
            }
        }
        return unfinished;
    }

    private static String line(String part, Stream<Stage> stages) {
        return stages.flatMap(TestPlan::tests)
                .map(test -> " " + test)
                .collect(Collectors.joining("", KEY + part + " =", ""));
    }

    // In some stages the reader writes a test.
    private static Stream<String> tests(Stage stage) {
        return Stream.concat(
                Stream.of(stage.test()),
                stage.writes().stream()
                        .filter(place -> place.endsWith("Test.java"))
                        .map(place -> place.replaceAll(".*/|\\.java", "")));
    }

    private void write(String text) {
        ProjectFiles.NONE.with(FILE, text).writeTo(project.folder());
    }
}
