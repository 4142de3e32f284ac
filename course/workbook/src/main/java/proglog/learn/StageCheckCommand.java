package proglog.learn;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// `./learn check`, `check 3` and `check power-cut`: the tests of stages on the reader's project,
/// in order and up to the first failure. A stage that this machine cannot check ends it with exit
/// code 2.
///
/// @param isDebugged whether the tests wait for a debugger
record StageCheckCommand(Project project, boolean isDebugged, PrintStream out) {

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
                                road.overlooked(),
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
                first.chapter().stages().stream()
                        .filter(stage ->
                                due.contains(stage) || (road.has(first) && changed.contains(stage)))
                        .toList();
        return run(stages, List.of(), Optional.of(first));
    }

    /// One stage. If it is green, the earlier stages whose code has changed follow: those in its
    /// files, and after the road's last stage in a chapter all of that chapter.
    int run(Stage stage) {
        Route route = project.route();
        Road road = route.road();
        List<Stage> all = road.of(stage.chapter());
        boolean isLast =
                all.stream().dropWhile(other -> !other.equals(stage)).skip(1).noneMatch(road::has);
        List<Stage> changed =
                all.stream()
                        .filter(other -> stage.buildsOn(other) || (isLast && road.has(stage)))
                        .filter(other ->
                                !other.equals(stage) && route.state(other) == Route.State.CHANGED)
                        .toList();
        return run(List.of(stage), changed, Optional.of(stage));
    }

    int run(Chapter chapter) {
        return run(project.route().road().of(chapter), List.of(), Optional.empty());
    }

    // `current` is the stage that the reader is writing.
    private int run(List<Stage> stages, List<Stage> again, Optional<Stage> current) {
        new ProjectUpdate(project, out).include(stages);
        Route route = project.route();
        int exitCode = check(stages, current, route);
        if (exitCode == 0 && !again.isEmpty()) {
            out.printf("checking that your changes have not broken %s ...%n", Stage.names(again));
            exitCode = check(again, current, route);
        }
        if (exitCode == 1) {
            return exitCode;
        }
        if (exitCode == 0) {
            out.printf("see it run: %s%n", stages.getLast().demo());
        }
        new StageProgress(project, out).after(stages.getLast());
        return exitCode;
    }

    private int check(List<Stage> stages, Optional<Stage> current, Route route) {
        TestProcess.Outcome outcome = outcome(stages, route);
        boolean isChecked = true;
        for (Stage stage : stages) {
            Findings findings = new Findings(stage, outcome);
            if (findings.state() == Route.State.OPEN) {
                fail(stage, findings, current, route);
                return 1;
            }
            route.road().noteCheck(stage, findings.state());
            isChecked &= findings.isGreen();
            String title = stage.name() + ", " + stage.section().title();
            out.println(
                    findings.isGreen()
                            ? "green: %s (%s)".formatted(title, findings.count())
                            : "not checked: " + title);
            findings.remarks().forEach(out::println);
        }
        return isChecked ? 0 : 2;
    }

    // If the code for the current stage has broken an earlier one, the current stage is not done.
    private void fail(Stage stage, Findings findings, Optional<Stage> current, Route route) {
        boolean isStricter = route.hasStricterChecks(stage);
        Stage blamed =
                current.filter(later -> later.buildsOn(stage))
                        .filter(_ -> !isStricter && route.state(stage) == Route.State.CHANGED)
                        .orElse(stage);
        out.printf("%s: %s%n", stage.name(), stage.section().title());
        findings.firstFailure().forEach(out::println);
        if (isStricter) {
            out.printf(
                    "the checks have become stricter since %s was green, so this mistake may be an"
                            + " old one%n",
                    stage.name());
        } else if (!blamed.equals(stage)) {
            out.printf(
                    "%s was green, so look first at what you have changed for %s%n",
                    stage.name(), blamed.name());
        }
        Findings.help(blamed).forEach(out::println);
        findings.outcome()
                .printedIn()
                .ifPresent(file -> out.printf("what your code printed: %s%n", project.shown(file)));
        Road road = route.road();
        boolean isALook = !road.isReached(blamed);
        road.noteCheck(blamed, Route.State.OPEN);
        // The reader's code may call a skipped stage that the map does not demand.
        List<Stage> called =
                route.map().stages().stream()
                        .takeWhile(other -> !other.equals(blamed))
                        .filter(other ->
                                route.isOpen(other) && findings.isStoppedByTheBlankOf(other))
                        .toList();
        new StageProgress(project, out).sayWhatIsNeeded(route, blamed, called);
        road.next()
                .filter(_ -> isALook)
                .ifPresent(next ->
                        out.printf(
                                "you are still at %s; to skip ahead, run ./learn start %s%n",
                                next.name(), blamed.shortName()));
    }

    private TestProcess.Outcome outcome(List<Stage> stages, Route route) {
        CourseLibrary library = project.library(out);
        ClassPath classes;
        try {
            classes = project.compiled(library, stages, out);
        } catch (NotCompiledException failure) {
            new StageProgress(project, out).sayWhatIsNeeded(route, stages.getFirst(), List.of());
            throw failure;
        }
        return project.test(Trial.of(stages, project.answers()), library, classes, isDebugged, out);
    }
}
