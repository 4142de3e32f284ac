package proglog.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import proglog.JavaCommand;

/// A program that runs beside a test, with its output in files. For one thread only.
public final class Program implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration POLL_PERIOD = Duration.ofMillis(300);

    private final Process process;
    private final Path out;
    private final Path err;

    private Program(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    static Program start(
            Path folder, Map<String, String> environment, String input, List<String> command)
            throws IOException {
        Path out = Files.createTempFile(folder, "out", ".txt");
        Path err = Files.createTempFile(folder, "err", ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectInput(
                                Files.writeString(Files.createTempFile(folder, "in", ".txt"), input)
                                        .toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("PROGLOG_"));
        builder.environment().putAll(environment);
        return new Program(builder.start(), out, err);
    }

    /// The command for the class `main`, with `before` in front of the tests' class path.
    static List<String> java(String before, String main, String... arguments) {
        List<String> command = JavaCommand.of(Program.class, arguments);
        command.set(command.indexOf(Program.class.getName()), main);
        command.set(command.indexOf("-cp") + 1, before + System.getProperty("java.class.path"));
        return command;
    }

    /// The command for the class `main` of Kafka's `classPath`, which logs only warnings.
    public static List<String> kafka(String classPath, String main, String... arguments) {
        List<String> command = java("", main, arguments);
        command.set(command.indexOf("-cp") + 1, classPath);
        command.add(1, "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
        return command;
    }

    /// Waits until `condition` holds. If the program ends or the time runs out first, it fails with
    /// the program's warnings.
    public void await(Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (process.waitFor(POLL_PERIOD) || System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new AssertionError("it did not happen: " + complained());
            }
        }
    }

    /// Lets it shut down in order.
    void stop() throws InterruptedException {
        process.destroy();
        var _ = exitCode();
    }

    /// Its standard output so far.
    String printed() {
        return text(out);
    }

    /// The same for its standard error.
    String complained() {
        return text(err);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    int exitCode() throws InterruptedException {
        assertThat(process.waitFor(TIMEOUT))
                .as("it has ended: %s%s", printed(), complained())
                .isTrue();
        return process.exitValue();
    }

    /// Waits until it has ended well, and returns its standard output.
    public String result() throws InterruptedException {
        try {
            assertThat(exitCode()).as(() -> printed() + complained()).isZero();
            return printed();
        } finally {
            close();
        }
    }

    /// Kills it with SIGKILL.
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
