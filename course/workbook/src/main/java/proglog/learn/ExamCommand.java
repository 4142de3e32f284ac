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
import proglog.launcher.HeldFiles;
import proglog.launcher.Turn;

/// `./learn exam`: builds the module `course/exam`, compiles the programs that it compares, and
/// runs it in a process of its own. Another process, on the reader's classes, counts the rungs.
record ExamCommand(Project project, PrintStream out) {

    private static final String USAGE =
            """
            Usage: ./learn exam [options]

            Runs your three nodes under load and faults, checks what they have acknowledged, measures
            them beside the model answer and the production node, and counts the three rungs.
            Read ch10-deploy/exam/README.md.

              --quick       strike with each fault once, and measure briefly
              --no-score    end after the faults
              --seed N      repeat the schedule of faults of an earlier exam
              --second      measure the second answer, too
              --secure      examine your SecureNode, with mutual TLS and the ACL
              --rungs       run no exam, and only count the rungs
              --take        run no exam, and copy the second answer into your project
            """;

    private static final Set<String> SWITCHES = Set.of("--quick", "--no-score", "--second");
    private static final String NODE = ProjectFiles.JAVA + "mylog/node/Node.java";
    private static final String SECURE_NODE = ProjectFiles.JAVA + "mylog/node/SecureNode.java";
    private static final String MODULE = "course/exam";
    private static final int INCOMPLETE = 3; // the exit code of a scorecard that lacks a line
    private static final int SEEDS = 100_000;
    private static final int EXIT_SECONDS = 30;

    int run(List<String> words) {
        if (words.contains("--help")) {
            out.print(USAGE);
            return 0;
        }
        boolean isSecure = words.contains("--secure");
        List<String> arguments = words.stream().filter(word -> !word.equals("--secure")).toList();
        if (arguments.equals(List.of("--take"))) {
            return take(isSecure);
        }
        if (arguments.equals(List.of("--rungs"))) {
            requireNode(isSecure);
            int exitCode = countRungs(readers(), isSecure);
            nameChangedChapters();
            return exitCode;
        }
        Properties plan = options(arguments);
        requireNode(isSecure);
        Path lock = Folders.made(project.scratch()).resolve("exam.lock");
        try (FileChannel file = FileChannel.open(lock, CREATE, WRITE)) {
            if (file.tryLock() == null) {
                throw new StuckException("another exam of this project is running");
            }
            return sit(plan, arguments.contains("--second"), isSecure);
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
    private void requireNode(boolean isSecure) {
        if (!isWritten(NODE, "")) {
            throw new StuckException(
                    "the exam runs your node of chapter 10; ./learn names your next step");
        }
        if (isSecure && !isWritten(SECURE_NODE, "secure-node")) {
            throw new StuckException(
                    "--secure needs your node of stage secure-node; ./learn road full leads there");
        }
    }

    private boolean isWritten(String file, String stage) {
        String text = project.required().files().texts().get(file);
        return text != null && !text.contains("UnsupportedOperationException(\"stage " + stage);
    }

    private ClassPath readers() {
        return project.compiled(project.library(out), chapter());
    }

    private int sit(Properties plan, boolean hasSecond, boolean isSecure) throws IOException {
        ClassPath readers = readers();
        ClassPath exam = built();
        Path folder = project.folder().resolve("data/exam");
        plan.setProperty("folder", folder.toString());
        plan.setProperty("flags", flags().toString());
        plan.setProperty("acl", project.root().resolve("broker/topics/acl").toString());
        plan.setProperty("reader", readers.toString());
        plan.setProperty("secure", String.valueOf(isSecure));
        plan.setProperty("model", compiled(answers().model()).toString());
        if (hasSecond) {
            plan.setProperty("second", compiled(answers().second()).toString());
        }
        Path file = project.scratch().resolve("exam.properties");
        try (Writer text = Files.newBufferedWriter(file)) {
            plan.store(text, null);
        }
        Folders.emptied(folder);
        Process process = start(exam, List.of("@" + flags(), "proglog.exam.Main", file.toString()));
        boolean hasPassed = relay(process, plan.getProperty("seed", ""));
        int exitCode = process.onExit().join().exitValue(); // its output has ended
        if (!hasPassed) {
            return exitCode == 0 ? 2 : exitCode; // the reader's client may call System.exit
        }
        if (exitCode == 0) { // otherwise the files tell why one of our clusters has failed
            HeldFiles.delete(Folders.emptied(folder));
        }
        boolean hasEnded = exitCode == 0 || exitCode == INCOMPLETE; // and not by Ctrl-C
        if (hasEnded && Boolean.parseBoolean(plan.getProperty("scored"))) {
            out.println();
            var _ = countRungs(readers, isSecure);
        }
        nameChangedChapters();
        return 0;
    }

    /// Prints the rungs of the node in `program`, and returns 0 if it has any counts.
    int countRungs(ClassPath program, boolean isSecure) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "@" + flags(),
                                "-XX:TieredStopAtLevel=1",
                                "proglog.course.exam.Main"));
        if (isSecure) {
            words.add(Folders.emptied(project.scratch().resolve("exam-certs")).toString());
        }
        try {
            Process process = start(program, words);
            try (BufferedReader lines = process.inputReader()) {
                lines.lines().forEach(out::println);
            }
            return process.onExit().join().exitValue(); // it bounds its own time
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
                build.run(List.of(MODULE), "the exam does not build");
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

    ExamAnswers answers() {
        return new ExamAnswers(project.answers(), chapter());
    }

    ClassPath compiled(ProjectFiles files) {
        CourseLibrary library = CourseLibrary.copied(project.root(), out);
        try (ProjectCompiler compiler = ProjectCompiler.open(library, project.scratch())) {
            ClassPath below = library.classPath();
            return below.behind(compiler.compile(files, below));
        }
    }

    private Process start(ClassPath exam, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(arguments);
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ProcessBuilder builder =
                new ProcessBuilder(command)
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

    private int take(boolean isSecure) {
        if (isSecure) {
            requireNode(true);
        }
        new ProjectUpdate(project.required(), out).prepareForAnAnswer();
        ProjectFiles own = project.files();
        ProjectFiles second = answers().second();
        // The second answer's Node calls members of this class that its starter lacks.
        ProjectFiles admission = second.named(name -> name.endsWith("/node/Admission.java"));
        ProjectFiles ideas =
                second.unlike(answers().model())
                        .named(name -> isSecure || !name.equals(SECURE_NODE));
        ProjectFiles taken = own.with(admission).with(ideas);
        project.replace(own.unlike(taken), taken.unlike(own))
                .ifPresent(kept ->
                        out.printf("your previous files are saved in %s%n", project.shown(kept)));
        out.println("your project has the second answer now:");
        taken.unlike(own).texts().keySet().forEach(name -> out.println("  " + name));
        nameChangedChapters();
        out.println("next: ./learn exam" + (isSecure ? " --secure" : ""));
        return 0;
    }
}
