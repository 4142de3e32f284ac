package proglog.grpc.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import proglog.text.StandardOutput;

/// `proglog offsets`: which offsets can be read. Chapter 10 extends it to topics.
@Command(
        name = "offsets",
        mixinStandardHelpOptions = true,
        description =
                "Prints the range of readable offsets as [first, next); for a"
                        + " topic, one line per partition. In a cluster, the"
                        + " range includes every record that was acknowledged before the"
                        + " call.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:printed",
            "1:the log cannot be reached, or the output cannot be written",
            "2:wrong usage",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./proglog offsets")
public class OffsetsCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private final LogConnection.Options server;

    /// The command for the log that `server` names.
    public OffsetsCommand(LogConnection.Options server) {
        this.server = server;
    }

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        print(out);
        StandardOutput.requireWritten(out);
        return ExitCode.OK;
    }

    /// Prints the offsets to `out`.
    protected void print(PrintWriter out) throws IOException {
        try (LogConnection connection = server.connect()) {
            out.println(connection.offsets());
        }
    }
}
