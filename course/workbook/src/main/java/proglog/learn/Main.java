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
              start compaction       go to a stage, a side trip or a chapter (3), and add its files
              check [index]          test your next stages, one stage (index) or one chapter (3)
              check index --debug    test after a debugger attaches on port 5005 (PROGLOG_DEBUG_PORT)
              run 3 [arguments]      run your code of a chapter (3) or a stage (elections)
              hint [index] [n]       show one more hint, or hint n, for your next stage or the named one
              solution index         show the model answer; --take copies it into your project
              solution 1 file --take copy the model answers of chapters and stages, or of `all`
              exam [--quick]         test your cluster under load and faults, and score it; see --help
              cluster [command]      run Proglog on your Raft: up (default), status, kill 1, down, ...

            A bug to find, in a copy of the model answer
              break 3                plant a bug in a chapter (3) or a stage (index)
              break 3 check          show what goes wrong, or that you have fixed it; takes --debug
              break 3 over           reveal the bug, and end the exercise

            For authors (course/workbook/README.md)
              prove [--answers] [3]  verify that starters fail, answers pass and mistakes are caught
              mutate [3 [names]]     run mutation tests of the stages' checks on the model answer

            The code in the name of a stage's test works like its name: 3f for Stage3fTest.
            Nothing that you wrote is deleted: replaced files are saved in .learn/backups.
            """;

    private static final Set<String> TAKE_A_STAGE =
            Set.of("check", "run", "start", "hint", "solution", "break", "prove");
    private static final Set<String> MOVE_THE_READER =
            Set.of("new", "update", "road", "start", "check", "solution", "break");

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
                (command.equals("check") || command.equals("break")) && rest.remove("--debug");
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
                        (command.equals("solution") ? withCodes(command, later) : later).stream())
                .toList();
    }

    private int run(String command, List<String> rest, boolean isDebugged) {
        requireNoMore(command, rest);
        return switch (command) {
            case "" -> new StageProgress(project(), out).next();
            case "new" -> new NewCommand(workbook, out).run(rest.stream().findFirst());
            case "run" -> run(first(rest), rest.subList(1, rest.size()));
            case "help", "--help", "-h" -> usage();
            case "doctor" -> new DoctorCommand(course, out).run();
            case "start" ->
                    new StageProgress(project(), out).start(stagesOf(first(rest)).getFirst());
            case "check" -> check(rest, isDebugged);
            case "hint" -> hint(rest);
            case "solution" -> solution(rest);
            case "update" -> update();
            case "status" -> new StageProgress(project(), out).status();
            case "road" -> new StageProgress(project(), out).road(rest.stream().findFirst());
            case "break" ->
                    new BreakCommand(project(), isDebugged, out)
                            .run(stagesOf(first(rest)), option(rest));
            case "cluster" -> new ClusterCommand(project(), out).run(rest);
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
        return isStage(program)
                ? command.run(Stage.called(course, program), arguments)
                : command.run(course.chapter(program), arguments);
    }

    // `check file index` must not say green after one of the two.
    private static void requireNoMore(String command, List<String> rest) {
        int most =
                switch (command) {
                    case "doctor", "status", "update" -> 0;
                    case "new", "road", "start", "check" -> 1;
                    case "hint", "break" -> 2;
                    default -> rest.size();
                };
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
        return command.run(Stage.called(course, first(rest)), option(rest));
    }

    private Stage next() {
        return project()
                .route()
                .road()
                .next()
                .orElseThrow(() -> new StuckException("nothing is left to do; name a stage"));
    }

    private int update() {
        project().required();
        return new NewCommand(workbook, out).run(Optional.empty());
    }

    private int usage() {
        out.print(USAGE);
        return 0;
    }

    private Project project() {
        return Project.of(workbook);
    }

    // A wrong name is reported before a missing project.
    private int check(List<String> rest, boolean isDebugged) {
        if (rest.isEmpty()) {
            return stages(isDebugged).open();
        }
        if (isStage(rest.getFirst())) {
            Stage stage = Stage.called(course, rest.getFirst());
            return stages(isDebugged).run(stage);
        }
        Chapter chapter = course.chapter(rest.getFirst());
        return stages(isDebugged).run(chapter);
    }

    private StageCheckCommand stages(boolean isDebugged) {
        return new StageCheckCommand(project().required(), isDebugged, out);
    }

    private int solution(List<String> rest) {
        if (rest.isEmpty()) {
            return solution(List.of(next().id()));
        }
        List<String> names = rest.stream().filter(word -> !word.equals("--take")).toList();
        if (names.isEmpty()) {
            throw new StuckException(
                    "--take needs a stage or a chapter: ./learn solution index --take");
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
        if (name.equals("all")) {
            return project().stages();
        }
        return stagesOf(name);
    }

    // One stage, or those of a chapter that count on the reader's road.
    private List<Stage> stagesOf(String name) {
        return isStage(name)
                ? List.of(Stage.called(course, name))
                : project().route().road().of(course.chapter(name));
    }

    private static boolean isStage(String name) {
        return Stage.ID.matcher(name).matches();
    }

    private static String first(List<String> rest) {
        if (rest.isEmpty()) {
            throw new StuckException(
                    "name a chapter or a stage; ./learn help says what follows the command");
        }
        return rest.getFirst();
    }

    private static Optional<String> option(List<String> rest) {
        return rest.stream().skip(1).findFirst();
    }
}
