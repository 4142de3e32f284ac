package proglog.text;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A command that a message offers for pasting. Pasted into bash or zsh, it gives the program
/// exactly the words from which it was built. If a word cannot be written so, there is no command.
///
/// ```java
/// "there is no such topic"
///         + ShellCommand.of("proglog topic create").argument(name).hint("; to create it: ")
/// ```
public final class ShellCommand {

    private final String program;
    private final List<String> arguments;
    private final List<String> options;
    private final boolean isWritable;

    private ShellCommand(
            String program, List<String> arguments, List<String> options, boolean isWritable) {
        this.program = program;
        this.arguments = arguments;
        this.options = options;
        this.isWritable = isWritable;
    }

    /// The command `program`, which is a constant such as `proglog acl add`, and is not quoted.
    public static ShellCommand of(String program) {
        return new ShellCommand(program, List.of(), List.of(), true);
    }

    /// This command with one more positional argument.
    public ShellCommand argument(Object value) {
        String word = word(value);
        return new ShellCommand(
                program, with(arguments, word), options, isWritable && isVisible(word));
    }

    /// This command with an option that has no value, such as `--yes`.
    public ShellCommand option(String name) {
        return new ShellCommand(program, arguments, with(options, name), isWritable);
    }

    /// This command with an option and its value.
    public ShellCommand option(String name, Object value) {
        String word = word(value);
        // Even after a =, picocli takes a value such as --help for an option.
        boolean isValue = isVisible(word) && !isLikeOption(word);
        return new ShellCommand(
                program, arguments, with(with(options, name), word), isWritable && isValue);
    }

    /// The line to paste, or nothing if a word has a character that a terminal does not show, or if
    /// the value of an option looks like an option.
    public Optional<String> text() {
        if (!isWritable) {
            return Optional.empty();
        }
        Stream<List<String>> words =
                arguments.stream().anyMatch(ShellCommand::isLikeOption)
                        ? Stream.of(options, List.of("--"), arguments)
                        : Stream.of(arguments, options);
        StringBuilder line = new StringBuilder(program);
        words.flatMap(List::stream).forEach(word -> line.append(' ').append(ShellWord.of(word)));
        return Optional.of(line.toString());
    }

    /// `lead` and the line to paste, as the end of a message. Empty if there is no such line.
    public String hint(String lead) {
        return text().map(lead::concat).orElse("");
    }

    /// The line to paste or, if there is none, the program without any of its words.
    @Override
    public String toString() {
        return text().orElse(program + " ...");
    }

    private static String word(Object value) {
        String word = value.toString();
        return value instanceof Path && isLikeOption(word) ? "./" + word : word;
    }

    private static boolean isLikeOption(String word) {
        return word.startsWith("-") && !word.equals("-");
    }

    private static boolean isVisible(String word) {
        return VisibleText.line(word).equals(word);
    }

    private static List<String> with(List<String> words, String word) {
        return Stream.concat(words.stream(), Stream.of(word)).toList();
    }
}
