package proglog.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A program of the system that has run.
///
/// @param exitCode its exit code
/// @param said its output
record Program(int exitCode, String said) {

    private static final int MINUTES = 15; // building the image on a busy machine takes several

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
            Path output = Files.createTempFile("program", ".txt"); // reading a pipe has no timeout
            try {
                return await(builder.redirectOutput(output.toFile()).start(), output);
            } finally {
                Files.delete(output);
            }
        } catch (IOException failure) {
            return new Program(-1, String.valueOf(failure.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Program(-1, "interrupted");
        }
    }

    private static Program await(Process process, Path output)
            throws IOException, InterruptedException {
        try {
            process.getOutputStream().close();
            boolean hasEnded = process.waitFor(MINUTES, TimeUnit.MINUTES);
            String said =
                    new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                            .replaceAll(WAIT_NOTICE, "");
            return hasEnded
                    ? new Program(process.exitValue(), said)
                    : new Program(-1, said + "\nand did not end");
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }
}
