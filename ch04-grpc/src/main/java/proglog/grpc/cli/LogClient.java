package proglog.grpc.cli;

import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ParseResult;
import proglog.CorruptLogException;
import proglog.OffsetOutOfRangeException;
import proglog.OutcomeUnknownException;
import proglog.grpc.CommandLines;
import proglog.grpc.NotPermittedException;
import proglog.text.FailureText;
import proglog.text.VisibleText;

/// `proglog produce|consume|offsets|health`: the command-line client of a remote log.
@Command(
        name = "proglog",
        mixinStandardHelpOptions = true,
        version = "speaks log.v1.Log",
        description = "Produces to a log over gRPC, and consumes from it.",
        synopsisSubcommandLabel = "produce|consume|offsets|health")
public final class LogClient {

    private static final int NOTHING_HAPPENED = 1;
    private static final int OUTCOME_UNKNOWN = 3;
    private static final int NOT_PERMITTED = 4;
    private static final int OUT_OF_RANGE = 5;
    private static final int CORRUPT = 6;

    private LogClient() {}

    /// Runs the command line in plaintext and ends the process with its exit code.
    public static void main(String... arguments) {
        System.exit(
                WaitNotice.during(() ->
                        commandLine(ChannelOptions::new, Terminal.system()).execute(arguments)));
    }

    /// The commands, also for use below a larger one. Each connects as its `channels` say.
    public static CommandLine commandLine(
            Supplier<? extends ChannelOptions> channels, Terminal terminal) {
        return CommandLines.standard(
                        new CommandLine(new LogClient())
                                .addSubcommand(new ProduceCommand(channels.get(), terminal))
                                .addSubcommand(new ConsumeCommand(channels.get(), terminal))
                                .addSubcommand(new OffsetsCommand(channels.get()))
                                .addSubcommand(new HealthCommand(channels.get())))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler(LogClient::explain);
    }

    private static int explain(Exception failure, CommandLine command, ParseResult parsed) {
        WaitNotice.end();
        command.getErr().println(VisibleText.line("proglog: " + FailureText.of(failure)));
        return exitCode(failure);
    }

    /// The exit code of a command that ends with `failure`.
    public static int exitCode(Exception failure) {
        return switch (failure) {
            case NotPermittedException _ -> NOT_PERMITTED;
            case OutcomeUnknownException _ -> OUTCOME_UNKNOWN;
            case OffsetOutOfRangeException _ -> OUT_OF_RANGE;
            case CorruptLogException _ -> CORRUPT;
            case IllegalArgumentException _ -> ExitCode.USAGE;
            default -> NOTHING_HAPPENED;
        };
    }
}
