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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import proglog.learn.ClassPath;

/// A JVM with the class path of one [Host], which runs one class of tests after the other. For one
/// thread only.
final class WorkerProcess implements AutoCloseable {

    // From the end of one test to the end of the next, whatever a test's own timeout is. JUnit only
    // interrupts a test, and does not time what runs between two tests.
    private static final int PATIENCE_MINUTES = 50;

    private final Process process;
    private final BufferedReader results;
    private final PrintWriter jobs;
    private volatile boolean isStuck;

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
                        "-Dproglog.ports.share=" + number,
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

    /// Runs a class; one that ends its JVM, or is stuck, has failed.
    ClassResult run(TestClass test) throws IOException {
        return run(
                test,
                () ->
                        new CompletableFuture<Boolean>()
                                .completeOnTimeout(true, PATIENCE_MINUTES, TimeUnit.MINUTES));
    }

    /// @param timers starts a timer; the class is stuck if that completes before the next test ends
    ClassResult run(TestClass test, Supplier<CompletableFuture<?>> timers) throws IOException {
        long begin = System.nanoTime();
        int passed = 0;
        List<ClassResult.Failure> failures = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        CompletableFuture<?> timer = watch(timers.get());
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
                    case "passed" -> passed++;
                    case "failed" ->
                            failures.add(new ClassResult.Failure(cells.get(1), cells.get(2)));
                    case "skipped" -> skipped.add(cells.get(2));
                    default -> {
                        return new ClassResult(
                                test,
                                passed,
                                List.copyOf(failures),
                                List.copyOf(skipped),
                                Duration.ofMillis(Long.parseLong(cells.get(1))),
                                Duration.ofMillis(Long.parseLong(cells.get(2))));
                    }
                }
                timer.cancel(false);
                timer = watch(timers.get());
            }
        } finally {
            timer.cancel(false);
        }
        String reason =
                isStuck
                        ? "was killed, because no test had ended for %s minutes"
                                .formatted(PATIENCE_MINUTES)
                        : "ended before the tests did";
        failures.add(new ClassResult.Failure("its JVM", reason));
        return new ClassResult(
                test,
                passed,
                List.copyOf(failures),
                List.copyOf(skipped),
                Duration.ofNanos(System.nanoTime() - begin),
                Duration.ZERO);
    }

    boolean isAlive() {
        return !isStuck && process.isAlive();
    }

    private CompletableFuture<?> watch(CompletableFuture<?> timer) {
        var _ = timer.thenRun(() -> Thread.ofVirtual().name("watchdog").start(this::endAsStuck));
        return timer;
    }

    // A JVM that gets the signal QUIT prints what each thread is doing.
    private void endAsStuck() {
        isStuck = true;
        try {
            if (!File.separator.equals("\\")) {
                new ProcessBuilder("kill", "-QUIT", String.valueOf(process.pid())).start();
                Thread.sleep(Duration.ofSeconds(2));
            }
        } catch (IOException | InterruptedException _) {
            // the JVM ends without that list
        }
        kill();
    }

    // What its tests have started would otherwise run on beside the next class. Unlike the process,
    // its handle leaves the output open for the thread that reads it.
    private void kill() {
        List<ProcessHandle> started = process.descendants().toList();
        process.toHandle().destroyForcibly();
        started.forEach(ProcessHandle::destroyForcibly);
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
                kill();
            }
        } catch (InterruptedException _) {
            kill();
            Thread.currentThread().interrupt();
        }
    }
}
