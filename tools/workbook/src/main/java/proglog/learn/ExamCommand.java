package proglog.learn;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// `./learn exam`: builds the module `tools/exam`, compiles the programs that it compares, and runs
/// it in a process of its own.
record ExamCommand(Project project, PrintStream out) {

    private static final String USAGE =
            """
            Usage: ./learn exam [options]

            Runs your three nodes under load and faults, checks what they have acknowledged, and scores
            them beside the model answer and the production node. Read ch10-deploy/exam/README.md.

              --quick       strike with each fault once, and measure briefly
              --no-score    end after the faults
              --seed N      repeat the schedule of faults of an earlier exam
              --second      measure the second answer, too
              --take        run no exam, and copy the second answer into your project
            """;

    private static final Set<String> SWITCHES = Set.of("--quick", "--no-score", "--second");
    private static final String MODULE = "tools/exam";
    private static final int SEEDS = 100_000;
    private static final int EXIT_SECONDS = 30;

    int run(List<String> arguments) {
        if (arguments.contains("--help")) {
            out.print(USAGE);
            return 0;
        }
        if (arguments.equals(List.of("--take"))) {
            return take();
        }
        Properties plan = options(arguments);
        requireNode();
        Path lock = Folders.made(project.scratch()).resolve("exam.lock");
        try (FileChannel file = FileChannel.open(lock, CREATE, WRITE)) {
            if (file.tryLock() == null) {
                throw new StuckException("another exam of this project is running");
            }
            return sit(plan, arguments.contains("--second"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Properties options(List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        String seed = String.valueOf(ThreadLocalRandom.current().nextInt(SEEDS));
        int at = words.indexOf("--seed");
        if (at >= 0) {
            words.remove(at);
            seed = at < words.size() ? words.remove(at) : "";
        }
        if (!seed.matches("\\d{1,18}")) {
            throw new StuckException("--seed takes a number, such as --seed 7");
        }
        words.removeAll(SWITCHES);
        if (!words.isEmpty()) {
            throw new StuckException(
                    "'%s' is an unexpected argument here; ./learn exam --help lists the options"
                            .formatted(words.getFirst()));
        }
        if (arguments.containsAll(List.of("--second", "--no-score"))) {
            throw new StuckException("--second adds to the scorecard, which --no-score leaves out");
        }
        Properties plan = new Properties();
        plan.setProperty("seed", seed);
        plan.setProperty("quick", String.valueOf(arguments.contains("--quick")));
        plan.setProperty("scored", String.valueOf(!arguments.contains("--no-score")));
        return plan;
    }

    // A red stage is no obstacle: the exam may tell what its check does not.
    private void requireNode() {
        ProjectFiles unwritten =
                project.required()
                        .files()
                        .below(ProjectFiles.JAVA + "mylog/node/Node.java")
                        .having("UnsupportedOperationException(\"stage ");
        if (!unwritten.texts().isEmpty()) {
            throw new StuckException(
                    "the exam runs your node of chapter 10; ./learn names your next step");
        }
    }

    private int sit(Properties plan, boolean hasSecond) throws IOException {
        ClassPath exam = built();
        Path folder = project.folder().resolve("data/exam");
        plan.setProperty("folder", folder.toString());
        plan.setProperty("flags", flags().toString());
        plan.setProperty("acl", project.root().resolve("broker/topics/acl").toString());
        plan.setProperty("road", project.route().flag());
        plan.setProperty("reader", project.compiled(project.library(out), chapter()).toString());
        plan.setProperty("model", compiled(model()));
        if (hasSecond) {
            plan.setProperty("second", compiled(model().with(second())));
        }
        Path file = project.scratch().resolve("exam.properties");
        try (Writer text = Files.newBufferedWriter(file)) {
            plan.store(text, null);
        }
        Folders.emptied(folder);
        Process process = start(exam, file);
        boolean hasPassed = relay(process, plan.getProperty("seed", ""));
        int exitCode = process.onExit().join().exitValue(); // its output has ended
        if (!hasPassed) {
            return exitCode == 0 ? 2 : exitCode; // the reader's client may call System.exit
        }
        if (exitCode == 0) { // otherwise the files tell why one of our clusters has failed
            Files.delete(Folders.emptied(folder));
        }
        nameChangedChapters();
        return 0;
    }

    // Records the verdict before it is shown, so that nothing that follows can take it away.
    private boolean relay(Process exam, String seed) throws IOException {
        boolean hasPassed = false;
        try (BufferedReader lines = exam.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("PASSED: ")) {
                    project.workbook().progress().put(StageProgress.EXAM_PASSED, seed);
                    hasPassed = true;
                }
                out.println(line);
                out.flush();
            }
        }
        return hasPassed;
    }

    // The exam sees no missing sync, and ./learn check alone goes on with the next open stage.
    private void nameChangedChapters() {
        project.route().stagesIn(Route.State.CHANGED).stream()
                .map(stage -> stage.chapter().number())
                .distinct()
                .forEach(number ->
                        out.printf(
                                "chapter %s has changed since it was green; a score counts after"
                                        + " ./learn check %s%n",
                                number, number));
    }

    private ClassPath built() {
        Path module = project.root().resolve(MODULE);
        Build build = new Build(project.root(), out);
        try (Turn _ = Turn.toBuild(project.root(), out)) {
            if (!build.isFresh(module)) {
                out.println(
                        "building the exam and the production node; this takes a few minutes ...");
                build.run(MODULE, "the exam does not build");
            }
            // Ours come first: the engine jraft replaces classes of a library.
            return new ClassPath(
                    build.copied(ClassPath.of(module)).entries().stream()
                            .sorted(
                                    Comparator.comparing(
                                            entry -> entry.toString().endsWith(".jar")))
                            .toList());
        }
    }

    private Path flags() {
        return project.root().resolve("tools/launcher/jvm.flags");
    }

    private Chapter chapter() {
        return project.workbook().course().chapter("10");
    }

    /// The main code of all model answers.
    ProjectFiles model() {
        Answers answers = project.answers();
        return answers.before(chapter()).with(answers.of(chapter())).below("src/main/");
    }

    /// The files of the second answer, which replace those of the model answer or are added to it.
    ProjectFiles second() {
        return ProjectFiles.read(chapter().folder().resolve("exam/answer"), ProjectFiles.JAVA);
    }

    private String compiled(ProjectFiles files) {
        CourseLibrary library = CourseLibrary.copied(project.root(), out);
        try (ProjectCompiler compiler = ProjectCompiler.open(library, project.scratch())) {
            ClassPath below = library.classPath();
            return below.behind(compiler.compile(files, below)).toString();
        }
    }

    private Process start(ClassPath exam, Path plan) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@" + flags(),
                                "proglog.exam.Main",
                                plan.toString())
                        .directory(project.folder().toFile())
                        .redirectError(Redirect.INHERIT);
        builder.environment().put("CLASSPATH", exam.toString());
        out.flush();
        Process process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process)));
        return process;
    }

    // The exam ends its nodes when its input ends. Windows would kill it at once for a signal.
    private static void stop(Process exam) {
        try {
            exam.getOutputStream().close();
            exam.waitFor(EXIT_SECONDS, TimeUnit.SECONDS);
        } catch (IOException _) {
            exam.destroy();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private int take() {
        new ProjectUpdate(project.required(), out).prepareForAnAnswer();
        ProjectFiles own = project.files();
        // The second answer's Node calls members of these two that their starters lack.
        ProjectFiles parts =
                model().named(name -> name.matches(".*/node/(Replica|Admission).java"));
        ProjectFiles taken = own.with(parts).with(second());
        project.replace(own.unlike(taken), taken.unlike(own))
                .ifPresent(kept ->
                        out.printf("your previous files are saved in %s%n", project.shown(kept)));
        out.println("your project has the second answer now:");
        taken.unlike(own).texts().keySet().forEach(name -> out.println("  " + name));
        nameChangedChapters();
        out.println("next: ./learn exam");
        return 0;
    }
}
