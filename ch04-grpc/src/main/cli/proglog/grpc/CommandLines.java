package proglog.grpc;

import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import proglog.VisibleText;

/// How every command reads its arguments.
public final class CommandLines {

    private CommandLines() {}

    /// Changes `line` and its commands, and returns it. An argument that begins with `@` is an
    /// ordinary one, numbers are read as [WholeNumbers], and a complaint about an argument controls
    /// no terminal.
    public static CommandLine standard(CommandLine line) {
        IParameterExceptionHandler usual = line.getParameterExceptionHandler();
        return WholeNumbers.in(line)
                .setExpandAtFiles(false)
                .setParameterExceptionHandler(
                        (mistake, words) -> usual.handleParseException(visible(mistake), words));
    }

    private static ParameterException visible(ParameterException mistake) {
        String message = String.valueOf(mistake.getMessage());
        String visible = VisibleText.line(message);
        return visible.equals(message)
                ? mistake
                : new ParameterException(mistake.getCommandLine(), visible);
    }
}
