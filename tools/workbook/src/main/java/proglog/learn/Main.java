package proglog.learn;

import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `./learn`: what the commands are called, and the class of each.
///
/// Exit codes: 0 done or green, 1 red, 2 the command cannot go on, and a line says why.
public final class Main {

    static final String USAGE =
            """
            The course: you write a commit log, first a list in memory, and in the end the Raft
            that keeps it on three machines. You need to know Java, and nothing of clusters.

            Begin with ./learn new, and then read ch01-http-log/README.md. After chapter 1
            comes chapter 3: what the second would explain is a part of chapter 4.

            Usage: ./learn <command>

              (nothing)            where you are, and what is next
              doctor               what this machine lacks for the course; builds it, once
              status               how far you are

            Your own project, in stages called 3a, 3b, ...
              new [folder]         make it, in my-proglog
              update               add the stages that are newer than your project; your files stay
              check [3b]           the tests of your next stages; of one stage; with 3, of a chapter
              check 3b --debug     the same, waiting for a debugger on port 5005 (PROGLOG_DEBUG_PORT)
              run 3 [arguments]    run your code of chapter 3
              hint 3b [n]          a hint; the next one each time, or the n-th
              solution 3b          the model answer; --take puts it in your project
              solution 3 --take    the same for a whole chapter, or with `all` for the course
              cluster [command]    Proglog's own cluster on your Raft: up (default), status, kill 1, down, ...

            Nothing that you wrote is deleted: what is replaced is kept in .learn/backups.
            After the course, ./learn help tasks has more to write.
            """;

    private static final String TASKS_USAGE =
            """
            Tasks in the production code, called 3.1, 3.2, ... Each chapter's tasks/TASKS.md has them.

              start 3              write the starters of chapter 3 into ch03-storage/mine
              check 3.2            the tests of one task on your code; with 3, those of the chapter
              hint 3.2 [n]         a hint
              solution 3.2         the reference's method beside yours; --take puts it in your file
              reset 3.2            the starter of one task again; yours is kept
              update 3             your methods in the starters of today, when the course has changed
              carry 8              chapter 8's tests on your chapters 1 to 8
              break 3              one method becomes wrong: find it; `break 3 over` ends that
              cluster [command]    the real cluster on your classes: up (default), status, kill 1, down, ...

            For authors (tools/workbook/README.md)
              prove [3]            starters are red, answers green, mistakes are caught
              mutate [3 [names]]   the stages' checks catch small mistakes in the model answer
            """;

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
        } catch (StuckException stuck) {
            out.flush();
            err.println("learn: " + stuck.getMessage());
            return 2;
        } catch (UncheckedIOException failure) {
            out.flush();
            err.println("learn: cannot go on with a file: " + failure.getCause());
            return 2;
        }
    }

    private int run(List<String> args) {
        String command = args.isEmpty() ? "" : args.getFirst();
        List<String> rest = new ArrayList<>(args.subList(Math.min(1, args.size()), args.size()));
        boolean isDebugged =
                (command.equals("check") || command.equals("carry")) && rest.remove("--debug");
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
            case "start" -> new StartChapterCommand(workbook, out).run(chapter(rest));
            case "check" -> check(rest, isDebugged);
            case "carry" -> new CheckCommand(workbook, isDebugged, out).carry(chapter(rest));
            case "hint" ->
                    new HintCommand(workbook, out)
                            .run(isStage(rest) ? stage(rest) : exercise(rest), option(rest));
            case "solution" -> solution(rest);
            case "reset" -> new StartChapterCommand(workbook, out).reset(exercise(rest));
            case "update" -> update(rest);
            case "status" -> status();
            case "break" -> new BreakCommand(workbook, out).run(chapter(rest), option(rest));
            case "cluster" -> new ClusterCommand(workbook, out).run(rest);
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
                    case "new", "start", "check", "carry", "reset", "update" -> 1;
                    case "hint", "solution", "break" -> 2;
                    default -> rest.size();
                };
        if (rest.size() > most) {
            throw new StuckException(
                    "'%s' is one word too many for %s; ./learn help says what follows the command"
                            .formatted(rest.get(most), command));
        }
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
        if (!isOnStages() || Stage.of(chapter).isEmpty()) {
            return tasks.chapter(chapter);
        }
        int ofStages = stages(isDebugged).run(chapter);
        return hasTasks(chapter) ? Math.max(ofStages, tasks.chapter(chapter)) : ofStages;
    }

    private StageCheckCommand stages(boolean isDebugged) {
        return new StageCheckCommand(project().required(), isDebugged, out);
    }

    private int solution(List<String> rest) {
        if (isTask(rest) || project().stages().isEmpty()) {
            return new SolutionCommand(workbook, out).run(exercise(rest), option(rest));
        }
        option(rest)
                .filter(word -> !word.equals("--take"))
                .ifPresent(word -> {
                    throw new StuckException("'%s' is not known here; --take is".formatted(word));
                });
        List<Stage> stages;
        if (isStage(rest)) {
            stages = List.of(stage(rest));
        } else {
            stages = first(rest).equals("all") ? project().stages() : Stage.of(chapter(rest));
        }
        AnswerCommand answers = new AnswerCommand(project(), out);
        return option(rest).isPresent() ? answers.take(stages) : answers.show(stages);
    }

    // Raft can be written in the project or in ch08-consensus/mine. Either name means the place
    // that
    // the reader has; if the reader has both, 8a is the project's and 8.7 the other.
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
            throw new StuckException("which one? ./learn help says what follows the command");
        }
        return rest.getFirst();
    }

    private static Optional<String> option(List<String> rest) {
        return rest.stream().skip(1).findFirst();
    }
}
