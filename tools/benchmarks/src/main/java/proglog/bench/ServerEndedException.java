package proglog.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A server has exited unexpectedly.
public final class ServerEndedException extends IOException {

    private static final int LAST_LINES = 5;

    /// With this message.
    public ServerEndedException(String message) {
        super(message);
    }

    /// The server `name` has exited; the message contains the last lines of its output.
    public static ServerEndedException of(String name, Path output) throws IOException {
        List<String> lines = Files.readAllLines(output);
        String last =
                String.join(
                        "\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        return new ServerEndedException(
                "%s exited; last lines of its output: %s".formatted(name, last));
    }
}
