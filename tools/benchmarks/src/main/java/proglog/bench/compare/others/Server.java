package proglog.bench.compare.others;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import proglog.bench.ServerEndedException;
import proglog.cli.node.ProcessControl;

/// A server process of another system, which is killed when this program exits. For one thread
/// only.
final class Server implements AutoCloseable {

    private final List<String> command;
    private final Path home;
    private final Path output;
    private Process process;
    private ProcessControl control;

    private Server(List<String> command, Path home, Path output, Process process) {
        this.command = command;
        this.home = home;
        this.output = output;
        this.process = process;
        this.control = ProcessControl.ofChild(process);
    }

    /// Starts `command` in the directory `home`, and appends its output to a file there.
    static Server start(List<String> command, Path home) throws IOException {
        Path output = Files.createDirectories(home).resolve("said");
        return new Server(command, home, output, run(command, home, output));
    }

    private static Process run(List<String> command, Path home, Path output) throws IOException {
        return new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(output.toFile()))
                .start();
    }

    /// Restarts the server after [#kill].
    void restart() throws IOException {
        process = run(command, home, output);
        control = ProcessControl.ofChild(process);
    }

    Path home() {
        return home;
    }

    /// The file with its output.
    Path output() {
        return output;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    long id() {
        return process.pid();
    }

    void requireAlive() throws IOException {
        if (!process.isAlive()) {
            throw ServerEndedException.of(command.getFirst(), output);
        }
    }

    /// Waits until it has exited successfully.
    void awaitSuccess() throws IOException, InterruptedException {
        if (process.waitFor() != 0) {
            requireAlive();
        }
        close();
    }

    /// Sends SIGKILL, and does not wait.
    void beginKill() {
        process.destroyForcibly();
    }

    /// Kills it with SIGKILL, and waits until it has ended.
    void kill() {
        control.kill();
    }

    @Override
    public void close() {
        kill();
    }
}
