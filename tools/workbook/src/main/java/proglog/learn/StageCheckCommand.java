package proglog.learn;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// `./learn check`, `check 3` and `check 3b`: the tests of stages on the reader's project, in order
/// and up to the first failure.
///
/// @param isDebugged whether the tests wait for a debugger
record StageCheckCommand(Project project, boolean isDebugged, PrintStream out) {

    private static final Duration PATIENCE = Duration.ofMinutes(15);

    /// The stages of the reader's chapter that are not green; if there are none, of the next one.
    int open() {
        List<Stage> open = project.open();
        if (open.isEmpty()) {
            return new StageProgress(project, out).next();
        }
        Chapter chapter = open.getFirst().chapter();
        return run(open.stream().filter(stage -> stage.chapter().equals(chapter)).toList());
    }

    /// One stage. The last of a chapter is followed by those whose code has changed since they were
    /// green, so that the chapter is known to be whole.
    int run(Stage stage) {
        List<Stage> all = Stage.of(stage.chapter());
        ProjectFiles files = project.files();
        Stream<Stage> changed =
                all.stream()
                        .filter(other -> stage.equals(all.getLast()) && !other.equals(stage))
                        .filter(other -> project.state(other, files) == Workbook.State.CHANGED);
        return run(Stream.concat(Stream.of(stage), changed).toList(), stage);
    }

    int run(List<Stage> stages) {
        return run(stages, stages.getLast());
    }

    private int run(List<Stage> stages, Stage last) {
        project.goTo(last.chapter());
        ProjectFiles files = project.files();
        stages.forEach(stage -> requireItsTest(stage, files));
        TestProcess tests =
                TestProcess.ofStages(
                        project.library().root(),
                        project.folder(),
                        project.compiled(out),
                        project.scratch().resolve("run"),
                        PATIENCE);
        List<String> classes = stages.stream().map(project.answers()::test).toList();
        TestProcess.Outcome outcome =
                (isDebugged ? tests.debugged(out) : tests).run(List.of(Trial.ofStages(classes)));
        for (Stage stage : stages) {
            Findings findings = new Findings(stage, outcome);
            project.remember(stage, files, findings.isGreen());
            if (!findings.isGreen()) {
                out.printf("%s: %s%n", stage.name(), stage.section().title());
                findings.explanation().forEach(out::println);
                outcome.printedIn()
                        .ifPresent(file ->
                                out.printf("what your code printed: %s%n", project.shown(file)));
                return 1;
            }
            out.printf(
                    "green: %s, %s (%s)%n",
                    stage.name(), stage.section().title(), findings.count());
        }
        out.printf("see it run: %s%n", last.demo());
        return new StageProgress(project, out).next();
    }

    private static void requireItsTest(Stage stage, ProjectFiles files) {
        if (files.named(name -> name.endsWith("/" + stage.test() + ".java")).texts().isEmpty()) {
            throw new StuckException(
                    "your project has no %s; ./learn new adds what is missing"
                            .formatted(stage.test()));
        }
    }
}
