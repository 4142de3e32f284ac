package proglog.checks;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// A shell that readers paste the commands of a page into. It reads them from its standard input.
enum Shell {
    BASH("bash --noprofile --norc"),

    /// As macOS starts it for a new user: interactive, and without a `.zshrc`. The other options
    /// turn off what needs a terminal.
    ZSH("zsh -f -i +o zle +o monitor +o promptsp +o promptcr");

    private static final String CHOICE = "PAGE_SHELLS";

    private final String command;

    Shell(String command) {
        this.command = command;
    }

    /// The shells that the variable `PAGE_SHELLS` names, such as `bash,zsh`. Without it, bash.
    static List<Shell> chosen() {
        return Stream.of(System.getenv().getOrDefault(CHOICE, "bash").split(",", -1))
                .map(Shell::named)
                .toList();
    }

    private static Shell named(String name) {
        return Stream.of(values())
                .filter(shell -> shell.toString().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "%s names '%s'; write bash, zsh or bash,zsh"
                                        .formatted(CHOICE, name)));
    }

    List<String> command() {
        return List.of(command.split(" "));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
