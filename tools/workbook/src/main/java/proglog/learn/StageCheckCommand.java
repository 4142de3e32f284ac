package proglog.learn;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// `./learn check`, `check 3` and `check 3b`: the tests of stages on the reader's project, in order
/// and up to the first failure. A stage that this machine cannot check ends it with exit code 2.
///
/// @param isDebugged whether the tests wait for a debugger
record StageCheckCommand(Project project, boolean isDebugged, PrintStream out) {

    private static final Duration PATIENCE = Duration.ofMinutes(30);

    /// The next stage and the open ones after it in its chapter, with those whose code has changed.
    /// Without a next stage, the first chapter that has stages to check again.
    int open() {
        Route route = project.route();
        Road road = route.road();
        List<Stage> changed =
                road.stages().stream()
                        .filter(stage -> route.state(stage) == Route.State.CHANGED)
                        .toList();
        List<Stage> due =
                Stream.of(
                                road.detour(),
                                road.ahead(),
                                changed,
                                road.skipped(),
                                route.stagesIn(Route.State.UNCHECKED))
                        .filter(some -> !some.isEmpty())
                        .findFirst()
                        .orElse(List.of());
        if (due.isEmpty()) {
            return new StageProgress(project, out).next();
        }
        Stage first = due.getFirst();
        List<Stage> stages =
                Stage.of(first.chapter()).stream()
                        .filter(stage ->
                                due.contains(stage) || (road.has(first) && changed.contains(stage)))
                        .toList();
        return run(stages, stages.getLast());
    }

    /// One stage. The road's last stage in a chapter is followed by those whose code has changed
    /// since they were green, so that the chapter is known to be whole.
    int run(Stage stage) {
        Route route = project.route();
        Road road = route.road();
        road.goTo(stage);
        List<Stage> all = road.of(stage.chapter());
        boolean isLast =
                all.stream().dropWhile(other -> !other.equals(stage)).skip(1).noneMatch(road::has);
        Stream<Stage> changed =
                all.stream()
                        .filter(other -> isLast && road.has(stage) && !other.equals(stage))
                        .filter(other -> route.state(other) == Route.State.CHANGED);
        return run(Stream.concat(Stream.of(stage), changed).toList(), stage);
    }

    int run(Chapter chapter) {
        List<Stage> stages = project.route().road().of(chapter);
        return run(stages, stages.getLast());
    }

    private int run(List<Stage> stages, Stage last) {
        addSplitOffStages(stages);
        Route route = project.route();
        Road road = route.road();
        road.stopAt(stages.stream().filter(road::has).findFirst().orElse(stages.getFirst()));
        TestProcess.Outcome outcome = outcome(stages, route);
        boolean isChecked = true;
        for (Stage stage : stages) {
            Findings findings = new Findings(stage, outcome);
            route.remember(stage, findings.state());
            if (findings.state() == Route.State.OPEN) {
                road.stopAt(stage);
                out.printf("%s: %s%n", stage.name(), stage.section().title());
                findings.explanation().forEach(out::println);
                outcome.printedIn()
                        .ifPresent(file ->
                                out.printf("what your code printed: %s%n", project.shown(file)));
                new StageProgress(project, out).sayWhatIsNeeded(route, stage);
                return 1;
            }
            isChecked &= findings.isGreen();
            String title = stage.name() + ", " + stage.section().title();
            out.println(
                    findings.isGreen()
                            ? "green: %s (%s)".formatted(title, findings.count())
                            : "not checked: " + title);
            findings.remarks().forEach(out::println);
        }
        stages.stream().filter(road::has).forEach(road::passBy);
        if (isChecked) {
            out.printf("see it run: %s%n", last.demo());
        }
        new StageProgress(project, out).after(last);
        return isChecked ? 0 : 2;
    }

    // The checks of a stage that was split no longer cover the new stages, so its next result must
    // not count for them.
    private void addSplitOffStages(List<Stage> stages) {
        CourseMap map = project.route().map();
        if (project.missingStages().stream()
                .flatMap(newer -> map.place(newer).origin().flatMap(map::stage).stream())
                .anyMatch(stages::contains)) {
            new ProjectUpdate(project, out).update();
        }
    }

    private TestProcess.Outcome outcome(List<Stage> stages, Route route) {
        stages.stream()
                .filter(project.missingStages()::contains)
                .findFirst()
                .ifPresent(stage -> {
                    throw new StuckException(
                            "your project has no %s; ./learn update or ./learn new adds what is missing"
                                    .formatted(stage.test()));
                });
        CourseLibrary library = project.library(out);
        ClassPath classes;
        try {
            classes = project.compiled(library, stages, out);
        } catch (NotCompiledException failure) {
            new StageProgress(project, out).sayWhatIsNeeded(route, stages.getFirst());
            throw failure;
        }
        TestProcess tests =
                TestProcess.ofStages(
                        library,
                        project.folder(),
                        classes,
                        project.scratch().resolve("run"),
                        PATIENCE);
        List<String> names = stages.stream().map(project.answers()::test).toList();
        return (isDebugged ? tests.debugged(out) : tests)
                .run(List.of(Trial.ofStages(names).with(route.flag())));
    }
}
