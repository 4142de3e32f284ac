package proglog.learn;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `./learn break 3`: plants a [Mistake] in a copy of the model answer, for the reader to find.
///
/// Each chapter has one copy, a project of its own in `.learn/broken`. The reader's project and the
/// state of its stages stay as they are.
///
/// @param isDebugged whether the tests wait for a debugger
record BreakCommand(Project readers, boolean isDebugged, PrintStream out) {

    private static final String PLANTED = "broken.";
    private static final String TURN = "broken.turn.";

    /// A mistake in the answer of its stage.
    private record Bug(Stage stage, Mistake mistake) {}

    /// @param stages one stage, or those of a chapter
    int run(List<Stage> stages, Optional<String> option) {
        Chapter chapter = stages.getFirst().chapter();
        return switch (option.orElse("")) {
            case "" -> planted(chapter).map(this::remind).orElseGet(() -> plant(stages));
            case "check" -> check(required(chapter));
            case "over" -> reveal(required(chapter));
            default ->
                    throw new StuckException(
                            "'%s' is not a valid option; the options are 'check' and 'over'"
                                    .formatted(option.orElseThrow()));
        };
    }

    // The stages take turns, and so do the mistakes of each.
    private int plant(List<Stage> stages) {
        List<Stage> breakable =
                stages.stream()
                        .filter(stage -> stages.size() == 1 || !stage.needsMore())
                        .filter(stage -> !bugs(stage).isEmpty())
                        .toList();
        if (breakable.isEmpty()) {
            throw new StuckException(
                    "there is no bug to plant in stage %s; name another chapter or stage"
                            .formatted(Stage.names(stages)));
        }
        Stage first = stages.getFirst();
        String key =
                TURN + (stages.size() == 1 ? first.id() : String.valueOf(first.chapter().number()));
        int turn = progress().get(key).map(Integer::valueOf).orElse(0);
        List<Bug> bugs = bugs(breakable.get(turn % breakable.size()));
        Bug bug = bugs.get(turn / breakable.size() % bugs.size());
        write(bug);
        progress().put(key, String.valueOf(turn + 1));
        progress().put(PLANTED + bug.stage().chapter().number(), bug.mistake().name());
        return introduce(bug);
    }

    // A mistake that only gets a warning would count as fixed at once.
    private List<Bug> bugs(Stage stage) {
        return Mistake.of(readers.root(), stage).stream()
                .filter(mistake -> !mistake.isOnlyWarnedOf())
                .map(mistake -> new Bug(stage, mistake))
                .toList();
    }

    private void write(Bug bug) {
        Stage stage = bug.stage();
        Answers answers = readers.answers();
        ProjectFiles tests =
                answers.starter()
                        .below(answers.testFolder(stage))
                        .named(name ->
                                stage.chapter().stages().stream()
                                        .filter(other -> other.isTestedIn(name))
                                        .allMatch(checked(stage)::contains));
        ProjectFiles files =
                answers.before(stage.chapter()).with(tests).with(bug.mistake().in(answer(stage)));
        Project copy = copy(stage.chapter());
        if (copy.exists()) {
            ProjectFiles before = copy.files();
            copy.replace(before.unlike(files), files.unlike(before))
                    .ifPresent(kept ->
                            out.printf("the previous copy is saved in %s%n", copy.shown(kept)));
        } else {
            files.writeTo(copy.folder());
        }
        String pom = Chapter.read(answers.starterFolder().resolve("pom.xml"));
        ProjectFiles.NONE.with("pom.xml", pom).writeTo(copy.folder());
    }

    // The chapter's files as they are after `stage`.
    private ProjectFiles answer(Stage stage) {
        Answers answers = readers.answers();
        List<Stage> all = stage.chapter().stages();
        return answers.with(answers.blank(stage.chapter()), all.subList(0, all.indexOf(stage) + 1));
    }

    // A fix must not break the earlier stages in the same files.
    private static List<Stage> checked(Stage stage) {
        return Stream.concat(
                        Stream.of(stage),
                        stage.earlierInItsFiles().stream().filter(other -> !other.needsMore()))
                .toList();
    }

    private int remind(Bug bug) {
        out.printf("chapter %s is still broken%n", bug.stage().chapter().number());
        return introduce(bug);
    }

    private int introduce(Bug bug) {
        Stage stage = bug.stage();
        Project copy = copy(stage.chapter());
        ProjectFiles right = answer(stage);
        Set<String> changed = bug.mistake().in(right).unlike(right).texts().keySet();
        out.printf(
                "%s has the model answer of %s, with one bug; your own project is unchanged%n",
                copy.shown(copy.folder()), stage.name());
        out.printf("  read   %s%n", stage.section().in(stage.chapter()));
        out.printf(
                "  fix    %s%n",
                changed.stream()
                        .map(name -> copy.shown(copy.folder().resolve(name)).toString())
                        .collect(Collectors.joining(", ")));
        int number = stage.chapter().number();
        out.printf(
                "  check  ./learn break %s check shows what goes wrong, and tests your fix%n",
                number);
        out.printf("  end    ./learn break %s over reveals the bug%n", number);
        return 0;
    }

    private int check(Bug bug) {
        int number = bug.stage().chapter().number();
        List<Stage> stages = checked(bug.stage());
        TestProcess.Outcome outcome = outcome(copy(bug.stage().chapter()), stages);
        for (Stage stage : stages) {
            Findings findings = new Findings(stage, outcome);
            if (findings.state() == Route.State.UNCHECKED) {
                out.printf("not checked: %s%n", stage.name());
                findings.remarks().forEach(out::println);
                return 2;
            }
            if (!findings.isGreen()) {
                out.printf("still wrong, in %s%n", stage.name());
                findings.firstFailure().forEach(out::println);
                out.printf("stuck? ./learn break %s over reveals the bug%n", number);
                return 1;
            }
        }
        out.printf("fixed: every test is green. ./learn break %s over ends the exercise%n", number);
        return 0;
    }

    private TestProcess.Outcome outcome(Project copy, List<Stage> stages) {
        CourseLibrary library = copy.library(out);
        ClassPath below = library.classPath();
        List<Path> classes;
        try (ProjectCompiler compiler = ProjectCompiler.open(library, copy.scratch())) {
            classes = compiler.compile(copy.files(), below);
        }
        return copy.test(
                Trial.of(stages, copy.answers()).tagged("!optional"),
                library,
                below.behind(List.of(copy.folder().resolve(ProjectFiles.RESOURCES)))
                        .behind(classes),
                isDebugged,
                out);
    }

    private int reveal(Bug bug) {
        Mistake mistake = bug.mistake();
        int number = bug.stage().chapter().number();
        String fault = mistake.name().substring(bug.stage().id().length() + 1).replace('-', ' ');
        out.printf("the bug in %s: %s%n", bug.stage().name(), fault);
        mistake.rules().forEach(rule -> out.printf("the lesson says: %s%n", rule));
        out.println("the model answer has the lines with -, and the bug those with +");
        mistake.diff().forEach(out::println);
        progress().remove(PLANTED + number);
        out.printf("./learn break %s plants another one%n", number);
        return 0;
    }

    // Nothing if the reader has deleted the copy, or a later version of the course the mistake.
    private Optional<Bug> planted(Chapter chapter) {
        return progress()
                .get(PLANTED + chapter.number())
                .filter(_ -> copy(chapter).exists())
                .flatMap(name ->
                        chapter.stages().stream()
                                .flatMap(stage -> bugs(stage).stream())
                                .filter(bug -> bug.mistake().name().equals(name))
                                .findFirst());
    }

    private Bug required(Chapter chapter) {
        return planted(chapter)
                .orElseThrow(() ->
                        new StuckException(
                                "chapter %s is not broken; ./learn break %s plants a bug"
                                        .formatted(chapter.number(), chapter.number())));
    }

    private Project copy(Chapter chapter) {
        Workbook workbook = readers.workbook();
        return new Project(
                workbook, workbook.course().memory().resolve("broken/" + chapter.number()));
    }

    private Progress progress() {
        return readers.workbook().progress();
    }
}
