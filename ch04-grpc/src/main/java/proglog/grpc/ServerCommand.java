package proglog.grpc;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import proglog.CommitLogException;
import proglog.text.FailureText;
import proglog.text.VisibleText;

/// A command that starts a server and leaves it running until the process is told to stop.
///
/// Each chapter's `Main` extends it, with options of its own and with [#start]. If the server
/// cannot start, the command prints one line that says why, and ends with exit code 2 for invalid
/// options, else with 1.
public abstract class ServerCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    /// Starts the server, and adds each part that it has started to `parts`.
    protected abstract void start(Parts parts) throws IOException;

    /// Runs `command` as the program of this process.
    protected static void run(ServerCommand command, String... arguments) {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install(); // gRPC logs by java.util.logging
        int exitCode = CommandLines.standard(new CommandLine(command)).execute(arguments);
        if (exitCode != ExitCode.OK) {
            System.exit(exitCode);
        }
    }

    @Override
    public final Integer call() {
        Parts parts = new Parts();
        try {
            start(parts);
            Runtime.getRuntime()
                    .addShutdownHook(Thread.ofPlatform().name("stop").unstarted(() -> stop(parts)));
            return ExitCode.OK;
        } catch (IllegalArgumentException failure) {
            return giveUp(parts, failure, ExitCode.USAGE);
        } catch (IOException | CommitLogException failure) {
            return giveUp(parts, failure, ExitCode.SOFTWARE);
        }
    }

    // The process ends even if a part hangs, for example with its disk.
    private static void stop(Parts parts) {
        try {
            var _ =
                    Thread.ofPlatform()
                            .name("close")
                            .start(parts::close)
                            .join(Duration.ofSeconds(30));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private int giveUp(Parts parts, Exception failure, int exitCode) {
        parts.close();
        spec.commandLine()
                .getErr()
                .println("proglog: " + VisibleText.line(FailureText.of(failure)));
        return exitCode;
    }
}
