package proglog.storage.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import proglog.CommitLogException;
import proglog.http.HttpLimits;
import proglog.http.HttpServer;
import proglog.http.LogRoutes;
import proglog.storage.SegmentedLog;
import proglog.storage.SegmentedLogConfig;
import proglog.storage.StoreHeader;
import proglog.text.FailureText;

/// The server of chapter 1 with a log in files.
@Command(
        name = "proglog run ch03",
        mixinStandardHelpOptions = true,
        version = "reads and writes files of format version " + StoreHeader.VERSION,
        description = "Serves a log in files over HTTP, on the loopback address.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "1:cannot start: log in use or corrupt, port in use, no permission",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog run ch03",
            "  ./proglog run ch03 --port 9090 --data /var/lib/proglog",
            "  curl -X POST localhost:8080 -d '{\"record\":{\"value\":\"SGVsbG8=\"}}'"
        })
public final class Main implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--port",
            defaultValue = "${env:PROGLOG_PORT:-8080}",
            description = "Port to listen on, 0 for any free one. Default: PROGLOG_PORT, or 8080.")
    private int port;

    @Option(
            names = "--data",
            paramLabel = "<dir>",
            defaultValue = "${env:PROGLOG_DATA:-data}",
            description = "Directory of the log. Default: PROGLOG_DATA, or data.")
    private Path data = Path.of("data");

    private Main() {}

    /// Serves until the process is stopped. Then it completes the requests in flight and closes the
    /// log.
    public static void main(String... arguments) {
        int exitCode = commandLine().execute(arguments);
        if (exitCode != CommandLine.ExitCode.OK) {
            System.exit(exitCode);
        }
    }

    static CommandLine commandLine() {
        return new CommandLine(new Main()).setExpandAtFiles(false);
    }

    @Override
    public Integer call() {
        try {
            serve();
            return CommandLine.ExitCode.OK;
        } catch (CommitLogException failure) {
            printError(FailureText.of(failure));
        } catch (IOException failure) {
            printError(reason(failure));
        } catch (IllegalArgumentException failure) {
            printError(FailureText.of(failure));
            return CommandLine.ExitCode.USAGE;
        }
        return CommandLine.ExitCode.SOFTWARE;
    }

    private void printError(String reason) {
        spec.commandLine().getErr().println("proglog: " + reason);
    }

    private void serve() throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
        SegmentedLog log = SegmentedLog.open(data, SegmentedLogConfig.defaults());
        try {
            HttpServer server =
                    HttpServer.start(address, HttpLimits.standard(), new LogRoutes(log));
            Runtime.getRuntime()
                    .addShutdownHook(
                            Thread.ofPlatform()
                                    .name("stop")
                                    .unstarted(() -> {
                                        server.close();
                                        log.close();
                                    }));
        } catch (IOException failure) {
            log.close();
            throw failure;
        }
    }

    private static String reason(IOException failure) {
        String text = FailureText.of(failure);
        String cause = failure.getCause() == null ? "" : FailureText.of(failure.getCause());
        return text.contains(cause) ? text : text + ": " + cause;
    }
}
