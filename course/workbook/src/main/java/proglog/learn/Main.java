package proglog.learn;

import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import proglog.launcher.HeldFiles;
import proglog.launcher.LaunchException;
import proglog.launcher.Turn;

/// `./learn`: what the commands are called, and the class of each.
///
/// Exit codes: 0 done or green, 1 red, 2 the command cannot go on, and a line says why.
public final class Main {

    static final String USAGE =
            """
            The course: you write a commit log, first a list in memory, and in the end the Raft
            that replicates it on three machines. You need to know Java, but nothing about clusters.

            Begin with ./learn new, and then read ch01-http-log/README.md. After chapter 1
            comes chapter 3: the topic of chapter 2, protocol buffers, is part of chapter 4.
            The last part, a broker on your Raft, follows the exam and has the number 11.

            Usage: ./learn <command>

              (nothing)              show your place on the road, and your next step
              doctor                 check this machine's prerequisites, and build the course once
              status                 show the map: all stages by name, and your progress
              road main|full         choose the main road (the default), or add the full road

            Your own project, in stages with names such as list, index and elections
              new [directory]        create the project for your road, by default in my-proglog
              update                 add the stages that are newer than your project; your files stay
              start compaction       go to a stage or a side trip, and add its files to your project
              check [index]          test your next stages, one stage (index) or one chapter (3)
              check index --debug    test after a debugger attaches on port 5005 (PROGLOG_DEBUG_PORT)
              run 3 [arguments]      run your code of a chapter (3) or a stage (elections)
              hint [index] [n]       show one more hint, or hint n, for your next stage or the named one
              solution index         show the model answer; --take copies it into your project
              solution 1 file --take copy the model answers of chapters and stages, or of `all`
              exam [--quick]         test your cluster under load and faults, and score it; see --help
              cluster [command]      run Proglog on your Raft: up (default), status, kill 1, down, ...

            The code in the name of a stage's test works like its name: 3f for Stage3fTest.
            Nothing that you wrote is deleted: replaced files are saved in .learn/backups.
            ./learn help tasks lists further exercises, in the production code.
            """;

    private static final String TASKS_USAGE =
            """
            Tasks in the production code, called 3.1, 3.2, ... See each chapter's tasks/TASKS.md.

              start 3              write the starters of chapter 3 into ch03-storage/mine
              check 3.2            test your code of one task (3.2) or one chapter (3)
              hint 3.2 [n]         show the next hint, or hint number n
              solution 3.2         show the reference's method beside yours; --take copies it
              reset 3.2            restore the starter of one task, and back up your code
              update 3             rewrite your files with today's code around your methods
              carry 8              run chapter 8's tests on your chapters 1 to 8
              break 3              plant a bug for you to find; `break 3 over` removes the bug
              cluster [command]    run Proglog on your classes: up (default), status, kill 1, down, ...

            For authors (course/workbook/README.md)
              prove [3]            verify that starters fail, answers pass and mistakes are caught;
                                   it takes chapters, stages, tasks and names of mistakes
              prove --answers 3    verify only that the right answers of the stages pass
              mutate [3 [names]]   run mutation tests of the stages' checks on the model answer
            """;

    private static final Set<String> TAKE_A_STAGE =
            Set.of("check", "run", "start", "hint", "solution", "reset", "prove");
    private static final Set<String> MOVE_THE_READER =
            Set.of(
                    "new",
                    "update",
                    "road",
                    "start",
                    "check",
                    "carry",
                    "solution",
                    "reset",
                    "break");

    private final Course course;
    private final Workbook workbook;
    private final PrintStream out;

    private Main(Course course, PrintStream out) {
        this.course = course;
        this.workbook = new Workbook(course, InstantSource.system());
        this.out = out;
    }

    /// Does what the words say, and ends with an exit code.
    ///
    /// @param args what `./learn help` lists
    public static void main(String[] args) {
        Path root = Path.of(variable("PROGLOG_HOME").orElse("")).toAbsolutePath().normalize();
        Path home = variable("PROGLOG_LEARN").map(Path::of).orElse(root).toAbsolutePath();
        System.exit(run(new Course(root, home), List.of(args), System.out, System.err));
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }

    static int run(Course course, List<String> args, PrintStream out, PrintStream err) {
        try {
            return new Main(course, out).run(args);
        } catch (StuckException | LaunchException stuck) {
            out.flush();
            err.println("learn: " + stuck.getMessage());
            return 2;
        } catch (UncheckedIOException failure) {
            out.flush();
            err.println("learn: " + HeldFiles.explain(failure));
            return 2;
        }
    }

    private int run(List<String> args) {
        String command = args.isEmpty() ? "" : args.getFirst();
        List<String> rest = new ArrayList<>(args.subList(Math.min(1, args.size()), args.size()));
        boolean isDebugged =
                (command.equals("check") || command.equals("carry")) && rest.remove("--debug");
        List<String> words = withCodes(command, rest);
        if (!MOVE_THE_READER.contains(command)) {
            return run(command, words, isDebugged);
        }
        // These share the reader's progress, and the directories of a check.
        try (Turn _ = Turn.take(course.memory(), "command", out)) {
            try {
                return run(command, words, isDebugged);
            } finally {
                new TestPlan(project()).refresh();
            }
        }
    }

    // Puts the codes of stages in the place of their names. The arguments of a program stay.
    private List<String> withCodes(String command, List<String> words) {
        if (words.isEmpty() || !TAKE_A_STAGE.contains(command)) {
            return words;
        }
        List<String> coded = new ArrayList<>(words);
        if (StageNames.isName(words.getFirst()) && !words.getFirst().equals("all")) {
            StageNames names = new StageNames(course.stages());
            coded = new ArrayList<>(names.joined(words));
            coded.set(0, names.required(coded.getFirst()).id());
        }
        List<String> later = coded.subList(1, coded.size());
        return Stream.concat(
                        Stream.of(coded.getFirst()),
                        (command.equals("solution") && !coded.getFirst().contains(".")
                                        ? withCodes(command, later)
                                        : later)
                                .stream())
                .toList();
    }

    private int run(String command, List<String> rest, boolean isDebugged) {
        requireNoMore(command, rest);
        return switch (command) {
            case "" ->
                    isOnStages()
                            ? new StageProgress(project(), out).next()
                            : new ProgressCommand(workbook, out).next();
            case "new" -> new NewCommand(workbook, out).run(rest.stream().findFirst());
            case "run" -> run(first(rest), rest.subList(1, rest.size()));
            case "help", "--help", "-h" -> usage(rest);
            case "doctor" -> new DoctorCommand(course, out).run();
            case "start" ->
                    isStage(rest)
                            ? new StageProgress(project(), out).start(stage(rest))
                            : new StartChapterCommand(workbook, out).run(chapter(rest));
            case "check" -> check(rest, isDebugged);
            case "carry" -> new CheckCommand(workbook, isDebugged, out).carry(chapter(rest));
            case "hint" -> hint(rest);
            case "solution" -> solution(rest);
            case "reset" -> new StartChapterCommand(workbook, out).reset(exercise(rest));
            case "update" -> update(rest);
            case "status" -> status();
            case "road" -> new StageProgress(project(), out).road(rest.stream().findFirst());
            case "break" -> new BreakCommand(workbook, out).run(chapter(rest), option(rest));
            case "cluster" -> new ClusterCommand(workbook, out).run(rest);
            case "exam" -> new ExamCommand(project(), out).run(rest);
            case "mutate" -> new MutateCommand(course, out).run(rest);
            case "prove" -> new ProveCommand(course, out).run(rest);
            default ->
                    throw new StuckException(
                            "unknown command '%s'; ./learn help lists them all".formatted(command));
        };
    }

    private int run(String program, List<String> arguments) {
        RunCommand command = new RunCommand(project().required(), out);
        return Stage.ID.matcher(program).matches()
                ? command.run(Stage.called(course, program), arguments)
                : command.run(course.chapter(program), arguments);
    }

    // `check 3.1 3.2` must not say green after one of the two.
    private static void requireNoMore(String command, List<String> rest) {
        int most =
                switch (command) {
                    case "doctor", "status" -> 0;
                    case "new", "road", "start", "check", "carry", "reset", "update" -> 1;
                    case "hint", "break" -> 2;
                    default -> rest.size();
                };
        requireAtMost(most, command, rest);
    }

    private static void requireAtMost(int most, String command, List<String> rest) {
        if (rest.size() > most) {
            throw new StuckException(
                    "'%s' is an unexpected argument for %s; ./learn help says what follows the command"
                            .formatted(rest.get(most), command));
        }
    }

    private int hint(List<String> rest) {
        HintCommand command = new HintCommand(workbook, out);
        if (rest.isEmpty() || (rest.size() == 1 && rest.getFirst().matches("\\d"))) {
            return command.run(next(), rest.stream().findFirst());
        }
        return command.run(isStage(rest) ? stage(rest) : exercise(rest), option(rest));
    }

    private Assignment next() {
        Optional<? extends Assignment> next =
                isOnStages() ? project().route().road().next() : workbook.next();
        return next.orElseThrow(
                () -> new StuckException("nothing is left to do; name a stage or a task"));
    }

    private int update(List<String> rest) {
        if (!rest.isEmpty() || !isOnStages()) {
            return new UpdateCommand(workbook, out).run(chapter(rest));
        }
        project().required();
        return new NewCommand(workbook, out).run(Optional.empty());
    }

    private int usage(List<String> rest) {
        out.print(rest.contains("tasks") ? TASKS_USAGE : USAGE);
        return 0;
    }

    private Project project() {
        return Project.of(workbook);
    }

    // A reader who has begun with tasks and has no project goes on with tasks.
    private boolean isOnStages() {
        return !project().stages().isEmpty()
                && (project().exists() || course.chapters().stream().noneMatch(this::hasTasks));
    }

    private boolean hasTasks(Chapter chapter) {
        return !workbook.desk(chapter).files().isEmpty();
    }

    private int status() {
        if (!isOnStages() || course.chapters().stream().anyMatch(this::hasTasks)) {
            new ProgressCommand(workbook, out).run();
        }
        return isOnStages() ? new StageProgress(project(), out).status() : 0;
    }

    private int check(List<String> rest, boolean isDebugged) {
        CheckCommand tasks = new CheckCommand(workbook, isDebugged, out);
        if (rest.isEmpty() && isOnStages()) {
            return stages(isDebugged).open();
        }
        if (isStage(rest)) {
            return stages(isDebugged).run(stage(rest));
        }
        if (isTask(rest)) {
            return tasks.task(exercise(rest));
        }
        Chapter chapter = chapter(rest);
        if (!isOnStages() || chapter.stages().isEmpty()) {
            return tasks.chapter(chapter);
        }
        int ofStages = stages(isDebugged).run(chapter);
        return hasTasks(chapter) ? Math.max(ofStages, tasks.chapter(chapter)) : ofStages;
    }

    private StageCheckCommand stages(boolean isDebugged) {
        return new StageCheckCommand(project().required(), isDebugged, out);
    }

    private int solution(List<String> rest) {
        if (rest.isEmpty()) {
            return solution(List.of(next().id()));
        }
        List<String> names = rest.stream().filter(word -> !word.equals("--take")).toList();
        if (isTask(names) || project().stages().isEmpty()) {
            requireAtMost(2, "solution", rest);
            return new SolutionCommand(workbook, out).run(exercise(rest), option(rest));
        }
        List<Stage> named = names.stream().flatMap(name -> stagesCalled(name).stream()).toList();
        List<Stage> stages = project().stages().stream().filter(named::contains).toList();
        AnswerCommand answers = new AnswerCommand(project(), out);
        return names.size() < rest.size() ? answers.take(stages) : answers.show(stages);
    }

    private List<Stage> stagesCalled(String name) {
        if (name.startsWith("-")) {
            throw new StuckException(
                    "'%s' is not a valid option; the only option is --take".formatted(name));
        }
        if (isStage(List.of(name))) {
            return List.of(stage(List.of(name)));
        }
        if (name.equals("all")) {
            return project().stages();
        }
        return project().route().road().of(course.chapter(name));
    }

    // Raft can be written in the project or in ch08-consensus/mine. Either name means the place
    // that the reader has; if the reader has both, 8a is the project's and 8.7 the other.
    private boolean isStage(List<String> rest) {
        String name = first(rest);
        if (TaskId.parse(name).filter(TaskId::isStage).isEmpty()) {
            return Stage.ID.matcher(name).matches();
        }
        boolean isInMine = hasTasks(course.chapter(name.substring(0, 1)));
        return name.contains(".")
                ? project().exists() && !isInMine
                : project().exists() || !isInMine;
    }

    private boolean isTask(List<String> rest) {
        return !isStage(rest)
                && (first(rest).contains(".") || TaskId.parse(first(rest)).isPresent());
    }

    private Stage stage(List<String> rest) {
        return Stage.called(
                course, TaskId.parse(first(rest)).map(TaskId::toString).orElse(first(rest)));
    }

    private Chapter chapter(List<String> rest) {
        return course.chapter(first(rest));
    }

    private Exercise exercise(List<String> rest) {
        return course.exercise(first(rest));
    }

    private static String first(List<String> rest) {
        if (rest.isEmpty()) {
            throw new StuckException(
                    "name a chapter, stage or task; ./learn help says what follows the command");
        }
        return rest.getFirst();
    }

    private static Optional<String> option(List<String> rest) {
        return rest.stream().skip(1).findFirst();
    }
}
