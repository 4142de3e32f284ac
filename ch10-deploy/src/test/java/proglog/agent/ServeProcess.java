package proglog.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import proglog.JavaCommand;
import proglog.cli.Main;

/// `proglog serve` in a process of its own. For one thread only.
final class ServeProcess implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 60;

    private final Process process;
    private final Path out;
    private final Path err;

    private ServeProcess(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /// Starts it with `settings` as flags. The command starts with `before`, for example to change
    /// the user.
    static ServeProcess start(Path folder, List<String> before, Map<Setting, String> settings)
            throws IOException {
        Path out = Files.createTempFile(folder, "out", ".txt");
        Path err = Files.createTempFile(folder, "err", ".txt");
        List<String> command = new ArrayList<>(before);
        command.addAll(JavaCommand.of(Main.class, "serve"));
        settings.forEach((setting, value) -> command.addAll(List.of("--" + setting.key(), value)));
        Process process =
                new ProcessBuilder(command)
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();
        return new ServeProcess(process, out, err);
    }

    /// Runs a program, and returns its exit code.
    static int run(String... command) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError(List.of(command) + " takes too long");
        }
        return process.exitValue();
    }

    /// Its standard output so far.
    String printed() {
        return text(out);
    }

    /// Its standard error so far.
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

    /// Sends it SIGTERM.
    void terminate() {
        process.destroy();
    }

    /// Sends it the signal with this name, such as `STOP`.
    void signal(String name) throws IOException, InterruptedException {
        if (run("sh", "-c", "kill -" + name + " " + process.pid()) != 0) {
            throw new AssertionError("it has ended; its output is: " + printed() + complained());
        }
    }

    /// Waits until it has ended.
    int exitCode() throws InterruptedException {
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError(
                    "it is still running; its output is: " + printed() + complained());
        }
        return process.exitValue();
    }

    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
