package proglog.learn;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Where the reader is on the chosen road, and the one next step.
record StageProgress(Project project, PrintStream out) {

    /// The key that is remembered once the reader's cluster has passed the exam.
    static final String EXAM_PASSED = "exam.passed";

    private static final String EXAM_LESSON = "ch10-deploy/exam/README.md";

    private static final Pattern LINE = Pattern.compile("(.{1,72})(?: |$)");
    private static final int MOST_NAMED = 4;

    /// `./learn road`, and `./learn road full`, which chooses a road.
    int road(Optional<String> choice) {
        if (choice.isPresent()) {
            String name = choice.get() + " road";
            if (!name.equals(CourseMap.MAIN) && !name.equals(CourseMap.FULL)) {
                throw new StuckException(
                        "there is no road '%s'; there are main and full".formatted(choice.get()));
            }
            project.route().road().choose(name);
            if (project.exists()) {
                new ProjectUpdate(project, out).include(List.of());
            }
        }
        return status();
    }

    /// `./learn start compaction`: adds the stage's files to the project, and goes there.
    int start(Stage stage) {
        new ProjectUpdate(project.required(), out).include(List.of(stage));
        project.route().road().goTo(stage);
        return next();
    }

    /// The whole map: the road by chapters, and what lies beside it.
    int status() {
        Route route = project.route();
        Road road = route.road();
        CourseMap map = route.map();
        List<Stage> stages = road.stages();
        out.printf("the %s%n", road.name());
        for (Chapter chapter : stages.stream().map(Stage::chapter).distinct().toList()) {
            row(route, "%2s %s".formatted(chapter.number(), chapter.title()), of(chapter, stages));
        }
        if (road.name().equals(CourseMap.MAIN) && !map.on(CourseMap.FULL).isEmpty()) {
            List<Stage> more = map.on(CourseMap.FULL);
            out.println("what the full road adds (./learn road full)");
            for (Chapter chapter : more.stream().map(Stage::chapter).distinct().toList()) {
                row(
                        route,
                        "%2s %s".formatted(chapter.number(), chapter.title()),
                        of(chapter, more));
            }
        }
        out.println("side trips (./learn start <stage>)");
        for (String trip : map.sideTrips()) {
            row(route, "   " + trip, map.on(trip));
        }
        out.println("# green   ? was green, and the code has changed   ! not checked   . to do");
        out.println();
        return next();
    }

    private static List<Stage> of(Chapter chapter, List<Stage> stages) {
        return stages.stream().filter(stage -> stage.chapter().equals(chapter)).toList();
    }

    private void row(Route route, String name, List<Stage> stages) {
        if (!stages.isEmpty()) {
            out.printf(
                    "%-38s %-18s %11s%n",
                    name, "[" + bar(route, stages) + "]", route.map().time(stages));
            LINE.matcher(Stage.names(stages))
                    .results()
                    .forEach(line -> out.println("     " + line.group(1)));
        }
    }

    private static String names(List<Stage> stages) {
        return stages.stream().map(Stage::shortName).collect(Collectors.joining(" "));
    }

    private static String bar(Route route, List<Stage> stages) {
        List<Stage> doubtful = route.road().doubtful();
        return stages.stream()
                .map(stage ->
                        switch (route.state(stage)) {
                            case GREEN -> "#";
                            case CHANGED -> doubtful.contains(stage) ? "?" : "#";
                            case UNCHECKED -> "!";
                            case OPEN -> ".";
                        })
                .collect(Collectors.joining());
    }

    /// The reader's place, and the next step.
    int next() {
        if (!project.exists()) {
            out.println("next: ./learn new makes your project; then read ch01-http-log/README.md");
            return 0;
        }
        Route route = project.route();
        Road road = route.road();
        List<Stage> ahead = road.ahead();
        sayThePlace(route, road);
        if (!road.detour().isEmpty()) {
            announce(route, road.detour().getFirst());
            String back =
                    ahead.isEmpty()
                            ? "road " + road.name().replace(" road", "")
                            : "check " + ahead.getFirst().shortName();
            out.printf("  ./learn %s returns to the %s%n", back, road.name());
        } else if (!road.overlooked().isEmpty()) {
            announce(route, road.overlooked().getFirst());
            out.printf(
                    "  to skip it, go on with ./learn %s%n",
                    ahead.isEmpty() || isExamNext(route, road)
                            ? "exam"
                            : "start " + ahead.getFirst().shortName());
        } else if (!ahead.isEmpty() && !isExamNext(route, road)) {
            announce(route, ahead.getFirst());
        } else {
            atTheEnd(route, road);
        }
        return 0;
    }

    private void sayThePlace(Route route, Road road) {
        List<Stage> stages = road.stages();
        List<Stage> open = stages.stream().filter(route::isOpen).toList();
        String bars =
                stages.stream()
                        .map(Stage::chapter)
                        .distinct()
                        .map(one -> "%s[%s]".formatted(one.number(), bar(route, of(one, stages))))
                        .collect(Collectors.joining(" "));
        out.printf(
                "%s: %s of %s stages%s%n  %s%n",
                road.name(),
                stages.size() - open.size(),
                stages.size(),
                open.isEmpty() ? "" : ", about %s to go".formatted(route.map().time(open)),
                bars);
        road.doubtful().stream()
                .filter(road::has)
                .map(stage -> stage.chapter().number())
                .distinct()
                .forEach(number ->
                        out.printf(
                                "  ? has changed since it was green: ./learn check %s%n", number));
        List<Stage> skipped = road.skipped();
        if (!skipped.isEmpty()) {
            out.printf(
                    "  behind you, and not green yet: %s%s%n",
                    Stage.names(skipped.stream().limit(MOST_NAMED).toList()),
                    skipped.size() > MOST_NAMED
                            ? " and %s more".formatted(skipped.size() - MOST_NAMED)
                            : "");
        }
        for (Stage stage : route.stagesIn(Route.State.UNCHECKED)) {
            out.printf(
                    "not checked yet: %s; ./learn check %s%n",
                    stage.section().place(), stage.shortName());
        }
    }

    private boolean isExamNext(Route route, Road road) {
        return road.isAtTheExam()
                && !route.isOpen(route.map().upToTheExam().getLast())
                && project.workbook().progress().get(EXAM_PASSED).isEmpty();
    }

    private void atTheEnd(Route route, Road road) {
        if (road.stages().stream().anyMatch(stage -> route.state(stage) == Route.State.CHANGED)) {
            out.println("next: ./learn check, because some code has changed since it was green");
        } else if (isExamNext(route, road)) {
            out.printf("next: ./learn exam tries your cluster under load and faults%n");
            out.printf("  read   %s%n", EXAM_LESSON);
            road.ahead().stream()
                    .findFirst()
                    .ifPresent(stage ->
                            out.printf(
                                    "  to skip it, go on with ./learn start %s%n",
                                    stage.shortName()));
        } else if (!road.skipped().isEmpty()) {
            announce(route, road.skipped().getFirst());
        } else if (road.name().equals(CourseMap.MAIN)
                && route.map().on(CourseMap.FULL).stream().anyMatch(route::isOpen)) {
            out.println("next: ./learn road full adds security, telemetry, gossip and Kubernetes");
        } else {
            out.println("next: the open problem; make your cluster faster, and run ./learn exam");
            out.printf("  read   %s%n", EXAM_LESSON);
        }
    }

    /// The same after `done`, with the side trips that it has opened.
    int after(Stage done) {
        Route route = project.route();
        Road road = route.road();
        for (String trip : route.map().sideTrips()) {
            for (Stage stage : route.map().on(trip)) {
                boolean beginsHere =
                        route.map().needs(stage).contains(done)
                                && !route.map().place(done).way().equals(trip);
                boolean isFirst = route.map().stretch(stage).getFirst().equals(stage);
                if (beginsHere && isFirst && route.isOpen(stage) && !road.has(stage)) {
                    out.printf(
                            "side trip: %s, %s, in %s%n",
                            stage.name(), stage.section().title(), page(stage));
                }
            }
        }
        return next();
    }

    private static String page(Stage stage) {
        return stage.chapter().name() + "/" + stage.section().page();
    }

    private void announce(Route route, Stage stage) {
        List<String> places =
                project.answers().shownPlaces(stage).stream()
                        .map(place -> project.shown(project.folder().resolve(place)).toString())
                        .toList();
        out.printf(
                "next: %s, %s (about %s)%n",
                stage.name(), stage.section().title(), route.map().time(List.of(stage)));
        if (route.map().stretch(stage).stream().anyMatch(route::isMissing)) {
            out.println(
                    "  first  ./learn update, which adds this chapter's new files to your project");
        }
        out.printf("  read   %s%n", page(stage));
        out.printf("  write  in %s%n", String.join(", ", places));
        out.printf("  check  ./learn check %s%n", stage.shortName());
        sayWhatIsNeeded(route, stage, List.of());
    }

    /// Names the stages that `stage` needs and that are not green, and offers their answers.
    ///
    /// @param called the stages whose blanks the reader's code has run into
    void sayWhatIsNeeded(Route route, Stage stage, List<Stage> called) {
        List<Stage> last =
                Stage.latest(
                        Stream.concat(called.stream(), route.openNeeds(stage).stream())
                                .distinct()
                                .toList());
        if (!last.isEmpty()) {
            out.printf(
                    "%s needs %s: write %s first, or take the model answer%n"
                            + "  ./learn solution %s --take%n",
                    stage.name(),
                    Stage.names(last),
                    last.size() == 1 ? "that" : "those",
                    names(last));
        }
    }
}
