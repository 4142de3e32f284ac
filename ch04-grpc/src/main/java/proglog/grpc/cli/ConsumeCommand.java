package proglog.grpc.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import proglog.LogCursor;
import proglog.OffsetRange;
import proglog.text.StandardOutput;

/// `proglog consume`: prints records from an offset or a time on; with `--follow` it waits for
/// more. Chapter 10 extends it by consumers with a name.
@Command(
        name = "consume",
        mixinStandardHelpOptions = true,
        description =
                "Prints the records of a log, one per line. With a cluster's"
                        + " address, the command reads from the followers and fails over to"
                        + " another node.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all requested records are printed, or the output pipe was closed",
            "1:the log is unreachable or unavailable, or the output cannot be" + " written",
            "2:wrong usage",
            "4:not permitted",
            "5:the log does not have that offset",
            "6:the log is corrupt at that offset"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog consume > everything.txt",
            "  ./proglog consume --from 100 --count 10 --output json",
            "  ./proglog consume --since 10m --follow",
            "  ./proglog consume --tail 10 -J | jq .text",
            "  ./proglog consume --format '%%o %%d %%s\\n'"
        })
public class ConsumeCommand implements Callable<Integer> {

    @Mixin private final LogConnection.Options server;
    @Mixin private ConsumeOptions options = new ConsumeOptions();
    private final Terminal terminal;

    /// The command for the log that `server` names.
    public ConsumeCommand(LogConnection.Options server, Terminal terminal) {
        this.server = server;
        this.terminal = terminal;
    }

    @Override
    public final Integer call() throws IOException, InterruptedException {
        try (OutputStream out = terminal.out()) {
            print(options, out);
        } catch (IOException failure) {
            if (!StandardOutput.isClosedPipe(failure)) {
                throw failure;
            }
        }
        return ExitCode.OK;
    }

    /// Prints the records that `options` ask for.
    protected void print(ConsumeOptions options, OutputStream out)
            throws IOException, InterruptedException {
        try (LogConnection connection = server.connect()) {
            OffsetRange there = connection.offsets();
            long first = options.first(connection.log(), there);
            try (LogCursor cursor = connection.log().follow(first)) {
                options.print(cursor, first, there, out, () -> {});
            }
        }
    }
}
