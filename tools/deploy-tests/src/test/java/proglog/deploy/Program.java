package proglog.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A program of the system that has run.
///
/// @param exitCode its exit code
/// @param said its output
record Program(int exitCode, String said) {

    private static final int MINUTES = 5;

    // Only a slow machine prints these, and PROGLOG_QUIET would not reach into a container.
    private static final String WAIT_NOTICE = "proglog: waiting for .* \\(\\d+ s\\).*\\R";

    /// Runs a program, which must succeed, and returns its output.
    static String run(List<String> command) {
        return run(command, Map.of());
    }

    static String run(List<String> command, Map<String, String> environment) {
        Program program = tryToRun(command, environment);
        if (program.exitCode() != 0) {
            throw new AssertionError(
                    "%s ended with %s: %s"
                            .formatted(
                                    String.join(" ", command),
                                    program.exitCode(),
                                    program.said().strip()));
        }
        return program.said();
    }

    static Program tryToRun(List<String> command, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            String said =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                            .replaceAll(WAIT_NOTICE, "");
            if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                return new Program(-1, said + "\nand did not end");
            }
            return new Program(process.exitValue(), said);
        } catch (IOException failure) {
            return new Program(-1, String.valueOf(failure.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Program(-1, "interrupted");
        }
    }
}
