package proglog.deploy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A container with what every Debian has, and nothing else: no Java, no sources, no network. For
/// one thread only.
///
/// @param id of the container
record FreshDebian(String id) implements AutoCloseable {

    /// Starts it; `files` can be read there as `/files`.
    static FreshDebian start(Path files) {
        String image = Program.run(List.of(Path.of("debian-image").toAbsolutePath().toString()));
        List<String> run = new ArrayList<>(List.of("docker", "run", "--detach", "--rm"));
        run.addAll(List.of("--network", "none", "--volume", files + ":/files:ro"));
        run.addAll(List.of("--env", "CI=true")); // no cache: it would not pay here
        // The first process has to collect those whose parents have ended.
        run.addAll(List.of(lastLine(image), "sh", "-c", "while sleep 0.2; do :; done"));
        return new FreshDebian(lastLine(Program.run(run)));
    }

    private static String lastLine(String text) {
        return text.strip().lines().reduce("", (_, line) -> line);
    }

    /// Runs a shell command as root, which must succeed, and returns its output.
    String run(String command) {
        return Program.run(shell(command));
    }

    Program tryToRun(String command) {
        return Program.tryToRun(shell(command), Map.of());
    }

    private List<String> shell(String command) {
        return List.of("docker", "exec", id, "sh", "-c", command);
    }

    @Override
    public void close() {
        Program.run(List.of("docker", "rm", "--force", id));
    }
}
