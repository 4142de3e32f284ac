package proglog.torture;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Runs system programs, with which faults are injected.
final class SystemCommand {

    private static final int SECONDS = 60;

    private SystemCommand() {}

    /// Runs a program; throws if it fails.
    static void run(String... command) throws IOException {
        String failure = tryToRun(command);
        if (!failure.isEmpty()) {
            throw new IOException(failure);
        }
    }

    /// Runs a program; returns the reason if it fails, else an empty text.
    static String tryToRun(String... command) throws IOException {
        Process process = new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return "%s takes too long".formatted(String.join(" ", command));
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running " + String.join(" ", command), e);
        }
        return process.exitValue() == 0
                ? ""
                : "%s failed: %s".formatted(String.join(" ", command), said.strip());
    }

    /// The `programs` that are not installed.
    static List<String> missing(String... programs) {
        return Stream.of(programs).filter(program -> !isOnPath(program)).toList();
    }

    private static boolean isOnPath(String program) {
        return Stream.of((System.getenv("PATH") + ":/usr/sbin:/sbin").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    /// Whether this process runs as root.
    static boolean isRoot() throws IOException {
        Path self = Path.of("/proc/self");
        return Files.exists(self) && Files.getAttribute(self, "unix:uid").equals(0);
    }
}
