package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Runs trials in one JVM of their own. Immutable.
///
/// @param folder where it runs
/// @param flags those of the JVM
/// @param notes a folder for what is written on the way
/// @param patience after which the JVM is ended, whatever it does
record TestProcess(
        Path folder, List<String> flags, ClassPath classPath, Path notes, Duration patience) {

    private static final String RUNNER = "proglog.learn.runner.TestRunner";

    private static final String TIMEOUT = "-Djunit.jupiter.execution.timeout.";

    /// For the tests of stages, each of which may take two minutes, as with Maven.
    static TestProcess ofStages(
            CourseLibrary library,
            Path folder,
            ClassPath classPath,
            Path notes,
            Duration patience) {
        Path root = library.root();
        List<String> flags = new ArrayList<>(new TestSettings(root, root).flags());
        flags.add("-Duser.language.format=en"); // for Atomix, as in jvm.flags
        return new TestProcess(folder, flags, classPath.and(library.runner()), notes, patience);
    }

    /// The same, but it waits for a debugger, and no test runs out of time. Says how to attach one.
    TestProcess debugged(PrintStream out) {
        String address = "127.0.0.1:" + System.getenv().getOrDefault("PROGLOG_DEBUG_PORT", "5005");
        out.printf("the tests wait for your debugger: attach it to %s%n", address);
        out.flush();
        List<String> more = new ArrayList<>(flags);
        more.add(
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,quiet=y,address=" + address);
        more.add(TIMEOUT + "mode=disabled");
        return new TestProcess(folder, more, classPath, notes, Duration.ofDays(1));
    }

    /// What came of the trials.
    ///
    /// @param hung the test that had begun when patience was at an end
    /// @param printed a file with what the tests printed
    record Outcome(List<Result> results, List<Note> notes, Optional<String> hung, Path printed) {

        /// What came of one trial.
        Outcome of(Trial trial) {
            return new Outcome(
                    results.stream().filter(one -> one.trial().equals(trial.name())).toList(),
                    notes.stream().filter(one -> one.about().trial().equals(trial.name())).toList(),
                    Optional.empty(),
                    printed);
        }

        /// That file, if the tests have printed anything.
        Optional<Path> printedIn() {
            return Optional.of(printed).filter(file -> file.toFile().length() > 0);
        }
    }

    /// Gets the lines of results so far, once a second. The last line may be incomplete.
    interface Watcher {
        void see(Duration elapsed, List<String> results);
    }

    Outcome run(List<Trial> trials) {
        return run(trials, (_, _) -> {});
    }

    Outcome run(List<Trial> trials, Watcher watcher) {
        try {
            Folders.emptied(notes);
            Path jobs = notes.resolve("trials");
            Files.write(jobs, trials.stream().map(Trial::line).toList());
            Path results = notes.resolve("results");
            Path printed = notes.resolve("printed.txt");
            boolean isDone = run(jobs, results, printed, watcher);
            List<String> lines = lines(results);
            if (isDone && !lines.contains("end")) {
                throw new StuckException(
                        "the tests did not run; what they printed is in " + printed);
            }
            return new Outcome(
                    lines.stream().flatMap(line -> Result.parse(line).stream()).toList(),
                    lines.stream().flatMap(line -> Note.parse(line).stream()).toList(),
                    isDone ? Optional.empty() : lastBegun(lines),
                    printed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean run(Path jobs, Path results, Path printed, Watcher watcher) throws IOException {
        Process process =
                new ProcessBuilder(command(jobs, results))
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(printed.toFile())
                        .start();
        Thread end = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(end); // Ctrl-C ends both
        try {
            for (long second = 1; second <= patience.toSeconds(); second++) {
                if (process.waitFor(1, TimeUnit.SECONDS)) {
                    return true;
                }
                watcher.see(Duration.ofSeconds(second), lines(results));
            }
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StuckException("interrupted while the tests ran", e);
        } finally {
            process.destroyForcibly();
            Runtime.getRuntime().removeShutdownHook(end);
        }
    }

    // The file may end within a character, which Files.readAllLines would reject.
    private static List<String> lines(Path results) throws IOException {
        byte[] bytes = Files.exists(results) ? Files.readAllBytes(results) : new byte[0];
        return new String(bytes, StandardCharsets.UTF_8).lines().toList();
    }

    private List<String> command(Path jobs, Path results) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.addAll(
                List.of(
                        TIMEOUT + "testable.method.default=120 s",
                        TIMEOUT + "thread.mode.default=SEPARATE_THREAD",
                        "-cp",
                        classPath.toString(),
                        RUNNER,
                        jobs.toString(),
                        results.toString()));
        return command;
    }

    private static Optional<String> lastBegun(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith("begin\t"))
                .map(line -> Arrays.asList(line.split("\t", -1)))
                .map(cells -> cells.get(2) + "." + cells.get(3))
                .reduce((_, last) -> last);
    }
}
