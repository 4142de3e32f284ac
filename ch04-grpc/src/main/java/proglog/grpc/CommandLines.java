package proglog.grpc;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;
import proglog.text.VisibleText;

/// How every command reads its arguments.
public final class CommandLines {

    private CommandLines() {}

    /// Changes `line` and its commands, and returns it. An argument that begins with `@` is an
    /// ordinary one, and a complaint about an argument controls no terminal.
    public static CommandLine standard(CommandLine line) {
        // Picocli would warn of a quote in a value, and print that value as it is.
        CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
        IParameterExceptionHandler usual = line.getParameterExceptionHandler();
        return line.setExpandAtFiles(false)
                .setParameterExceptionHandler((mistake, words) ->
                        usual.handleParseException(visible(related(mistake)), words));
    }

    // Picocli suggests whatever shares two letters with an unknown word.
    private static ParameterException related(ParameterException mistake) {
        if (!(mistake instanceof UnmatchedArgumentException unknown)
                || unknown.getUnmatched().isEmpty()) {
            return mistake;
        }
        String typed = unknown.getUnmatched().getFirst().split("=", 2)[0];
        return unknown.getSuggestions().stream().anyMatch(known -> isSimilar(typed, known))
                ? mistake
                : new ParameterException(mistake.getCommandLine(), mistake.getMessage());
    }

    // Whether `typed` begins `known`, or has its letters but for two, in any order.
    private static boolean isSimilar(String typed, String known) {
        List<Integer> missing = new ArrayList<>(known.chars().boxed().toList());
        int extra = 0;
        for (Integer letter : typed.chars().boxed().toList()) {
            extra += missing.remove(/* element */ letter) ? 0 : 1;
        }
        return known.startsWith(typed) || extra + missing.size() <= 2;
    }

    private static ParameterException visible(ParameterException mistake) {
        String message = String.valueOf(mistake.getMessage());
        String visible = VisibleText.line(message);
        return visible.equals(message)
                ? mistake
                : new ParameterException(mistake.getCommandLine(), visible);
    }
}
