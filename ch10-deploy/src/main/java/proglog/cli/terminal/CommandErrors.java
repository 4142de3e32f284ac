package proglog.cli.terminal;

import io.grpc.StatusRuntimeException;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;
import proglog.agent.Spelling;
import proglog.agent.StartFailure;
import proglog.grpc.Failures;
import proglog.grpc.cli.LogClient;
import proglog.grpc.cli.WaitNotice;
import proglog.text.VisibleText;

/// Reports a failed command: one line on standard error, and an exit code for scripts. Immutable.
/// `proglog --help` lists the codes.
public final class CommandErrors implements IExecutionExceptionHandler, IParameterExceptionHandler {

    // gRPC's words, which give the time of the last attempt only, and internal details.
    private static final Pattern TIMEOUT =
            Pattern.compile(
                    "(Deadline \\w+ was exceeded|\\w+ deadline exceeded after|ClientCall started"
                            + " after)[^;]*");

    @Override
    public int handleExecutionException(
            Exception failure, CommandLine command, ParseResult parsed) {
        Exception known =
                failure instanceof StatusRuntimeException response
                        ? Failures.of(response)
                        : failure;
        WaitNotice.end();
        String reason =
                ConnectionAdvice.addTo(
                        TIMEOUT.matcher(StartFailure.reason(known))
                                .replaceFirst("the server did not respond in time"));
        String hint =
                KafkaOptions.hintForFailure(reason, command.getCommandSpec())
                        .map(advice -> "; " + advice)
                        .orElse("");
        command.getErr().println("proglog: " + VisibleText.line(reason + hint));
        return LogClient.exitCode(
                known instanceof LostPositionException lost ? lost.reason() : known);
    }

    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        CommandSpec command = failure.getCommandLine().getCommandSpec();
        var err = failure.getCommandLine().getErr();
        err.println("proglog: " + VisibleText.line(reason(failure, command)));
        err.println("see '%s --help'".formatted(command.qualifiedName()));
        return ExitCode.USAGE;
    }

    private static String reason(ParameterException failure, CommandSpec command) {
        if (!(failure instanceof UnmatchedArgumentException unmatched)) {
            return StartFailure.reason(failure);
        }
        String word = unmatched.getUnmatched().getFirst();
        boolean isOption = word.startsWith("-");
        Collection<String> known =
                isOption
                        ? command.optionsMap().keySet()
                        : command.commandLine().getHelp().subcommands().values().stream()
                                .flatMap(shown -> shown.commandSpec().names().stream())
                                .toList();
        if (known.isEmpty()) {
            return "unknown argument '%s'%s"
                    .formatted(
                            word,
                            KafkaOptions.hintForArgument(word, command)
                                    .map(hint -> "; " + hint)
                                    .orElse(""));
        }
        // The value of an unknown option may be a password.
        String name = isOption ? word.split("=", 2)[0] : word;
        return "unknown %s '%s'%s"
                .formatted(
                        isOption ? "option" : "command",
                        name,
                        KafkaOptions.hint(name, command)
                                .or(() ->
                                        Spelling.suggestion(name, List.copyOf(known))
                                                .map("did you mean '%s'?"::formatted))
                                .map(hint -> "; " + hint)
                                .orElse(""));
    }
}
