package proglog.storage;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Runs a `main` of the tests in a separate JVM, which the test can kill. For one thread only.
///
/// The process prints its results in lines that begin with a word in capitals. All other lines are
/// log output, which is shown if a test fails. The process ends when it is closed, or when its
/// standard input ends. So it does not outlive the test.
final class ChildJvm implements AutoCloseable {

    /// The option that turns log output off.
    static final String SILENT = "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider";

    private static final int LIFETIME_SECONDS = 110;
    private static final List<String> QUICK_START =
            List.of(
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-BytecodeVerificationRemote");

    private final Process process;
    private final BufferedReader out;
    private final PrintStream in;
    private final List<String> chatter = new ArrayList<>();

    private ChildJvm(Process process) {
        this.process = process;
        this.out = process.inputReader(StandardCharsets.UTF_8);
        this.in = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    }

    static ChildJvm start(Class<?> main, Object... arguments) {
        return start(List.of(), Map.of(), main, arguments);
    }

    /// The same without log output: to configure it takes most of a start.
    static ChildJvm startSilent(Class<?> main, Object... arguments) {
        return start(List.of(SILENT), Map.of(), main, arguments);
    }

    static ChildJvm start(
            List<String> options,
            Map<String, String> environment,
            Class<?> main,
            Object... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(QUICK_START);
        command.addAll(options);
        command.addAll(List.of("-cp", classPath(), main.getName()));
        Stream.of(arguments).map(Object::toString).forEach(command::add);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            Thread.ofVirtual().name("lifetime of " + process.pid()).start(() -> limit(process));
            return new ChildJvm(process);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The necessary jars. The fewer there are, the faster the JVM starts.
    private static String classPath() {
        return String.join(
                File.pathSeparator,
                Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> !entry.endsWith(".jar") || isNeeded(entry))
                        .toList());
    }

    private static boolean isNeeded(String jar) {
        String name = Path.of(jar).getFileName().toString();
        return Stream.of("ch01-", "ch03-", "slf4j-", "logback-").anyMatch(name::startsWith);
    }

    private static void limit(Process process) {
        try {
            if (!process.waitFor(LIFETIME_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException _) {
            process.destroyForcibly();
        }
    }

    long pid() {
        return process.pid();
    }

    void say(String line) {
        in.println(line);
    }

    /// The next line with a result; empty at the end of the output.
    String hear() {
        try {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.matches("[A-Z]+( .*)?")) {
                    return line;
                }
                chatter.add(line);
            }
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Sends `line` and returns the response.
    String ask(String line) {
        say(line);
        return hear();
    }

    /// Waits for a line that begins with `word`, and returns it.
    String await(String word) {
        String line = hear();
        while (!line.startsWith(word)) {
            if (line.isEmpty()) {
                throw new AssertionError("never said " + word + ", but: " + chatter());
            }
            line = hear();
        }
        return line;
    }

    /// Ends its standard input, and reads the rest of its output.
    void endInput() {
        in.close();
        while (!hear().isEmpty()) {}
    }

    /// Its log output so far.
    String chatter() {
        return String.join("\n", chatter);
    }

    /// Kills the process like `kill -9`, and waits until it has ended.
    void kill() {
        // By its handle: `Process` would discard output that was not read yet.
        process.toHandle().destroyForcibly();
        exitCode();
    }

    /// Waits for the exit code: 137 if it was killed.
    int exitCode() {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a child", e);
        }
    }

    @Override
    public void close() {
        kill();
        in.close();
    }
}
