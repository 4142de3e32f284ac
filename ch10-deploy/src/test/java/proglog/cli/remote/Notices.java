package proglog.cli.remote;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.function.Consumer;
import proglog.Background;
import proglog.grpc.cli.WaitNotice;

/// Shows what a command says while it waits.
final class Notices {

    private Notices() {}

    /// Runs `command` with a step that waits until a notice has `text`.
    static void expect(String text, Consumer<Runnable> command) {
        StringWriter said = new StringWriter();
        Runnable wait = () -> Background.until(() -> said.toString().contains(text), text);
        WaitNotice.during(
                new PrintWriter(said),
                Duration.ofMillis(25),
                () -> {
                    command.accept(wait);
                    return 0;
                });
    }
}
