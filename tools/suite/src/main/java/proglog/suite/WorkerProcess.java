package proglog.suite;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import proglog.learn.ClassPath;

/// A JVM with the class path of one [Host], which runs one class of tests after the other. For one
/// thread only.
final class WorkerProcess implements AutoCloseable {

    // For a whole class. The commands of all READMEs are one, and take half of it on a slow
    // machine.
    private static final Duration PATIENCE = Duration.ofMinutes(50);

    private final Process process;
    private final BufferedReader results;
    private final PrintWriter jobs;

    private WorkerProcess(Process process) {
        this.process = process;
        this.results = process.inputReader(StandardCharsets.UTF_8);
        this.jobs = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
    }

    /// @param number which no other JVM that runs at the same time has
    static WorkerProcess start(Host host, Selection selection, SlowTests slow, int number)
            throws IOException {
        Module module = host.module();
        Path root = module.root();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(module.settings().flags());
        command.addAll(
                List.of(
                        "-Dtests.jvm=" + number,
                        "-Djunit.jupiter.execution.timeout.testable.method.default="
                                + module.settings().timeout(),
                        "-cp",
                        host.classPath()
                                .and(ClassPath.built(root.resolve("tools/suite")))
                                .toString(),
                        TestWorker.class.getName(),
                        selection.name(),
                        slow.name()));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(module.folder().toFile())
                        .redirectErrorStream(true);
        builder.environment().remove("PROGLOG_TERMINALS"); // its output goes to this process
        return new WorkerProcess(builder.start());
    }

    /// The file with what a class has printed.
    static Path printed(TestClass test) {
        return test.module().folder().resolve("target/test-output", test.name() + ".txt");
    }

    /// Runs a class; one that ends its JVM, or does not end, has failed.
    ClassResult run(TestClass test) throws IOException {
        long begin = System.nanoTime();
        List<ClassResult.Failure> failures = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        Thread watchdog = Thread.ofVirtual().name("watchdog").start(this::endIfStuck);
        try {
            Files.createDirectories(printed(test).getParent());
            jobs.println(test.name() + "\t" + printed(test) + "\t" + test.module().classPath());
            for (String line = results.readLine(); line != null; line = results.readLine()) {
                int mark = line.indexOf(TestWorker.MARK);
                if (mark != 0) { // a process that a test has started
                    note(test, mark < 0 ? line : line.substring(0, mark));
                }
                if (mark < 0) {
                    continue;
                }
                List<String> cells =
                        Arrays.asList(
                                line.substring(mark + 1).replace('\u0002', '\n').split("\t", -1));
                switch (cells.getFirst()) {
                    case "failed" ->
                            failures.add(new ClassResult.Failure(cells.get(1), cells.get(2)));
                    case "skipped" -> skipped.add(cells.get(2));
                    default -> {
                        return new ClassResult(
                                test,
                                Integer.parseInt(cells.get(1)),
                                List.copyOf(failures),
                                List.copyOf(skipped),
                                Duration.ofMillis(Long.parseLong(cells.get(2))),
                                Duration.ofMillis(Long.parseLong(cells.get(3))));
                    }
                }
            }
        } finally {
            watchdog.interrupt();
        }
        failures.add(new ClassResult.Failure("its JVM", "ended before the tests did"));
        return new ClassResult(
                test,
                0,
                List.copyOf(failures),
                List.copyOf(skipped),
                Duration.ofNanos(System.nanoTime() - begin),
                Duration.ZERO);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    // A JVM that gets the signal QUIT prints what each thread is doing.
    private void endIfStuck() {
        try {
            Thread.sleep(PATIENCE);
            if (!File.separator.equals("\\")) {
                new ProcessBuilder("kill", "-QUIT", String.valueOf(process.pid()))
                        .start()
                        .waitFor();
                Thread.sleep(Duration.ofSeconds(2));
            }
            process.destroyForcibly();
        } catch (InterruptedException _) {
            // the class is done
        } catch (IOException _) {
            process.destroyForcibly();
        }
    }

    private void note(TestClass test, String line) throws IOException {
        Files.writeString(
                printed(test), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Override
    public void close() {
        jobs.close();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
