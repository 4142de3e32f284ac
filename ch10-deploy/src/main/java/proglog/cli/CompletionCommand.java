package proglog.cli;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import proglog.cli.terminal.CommandContext;
import proglog.text.StandardOutput;

/// `proglog completion`: prints a script for shell completion.
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        description = "Prints a script that completes commands and options in bash and zsh.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  eval \"$(./proglog completion)\"",
            "  mkdir -p ~/.local/share/bash-completion/completions",
            "  ./proglog completion > ~/.local/share/bash-completion/completions/proglog"
        })
final class CompletionCommand implements Callable<Integer> {

    // Commands that the launcher of the sources handles itself.
    private static final Map<String, List<String>> LAUNCHED =
            Map.ofEntries(
                    Map.entry(
                            "run",
                            List.of(
                                    "ch01", "ch03", "ch04", "ch05", "ch06", "ch07", "ch08",
                                    "ch09")),
                    Map.entry("example", List.of("one-value", "graft", "kv")),
                    Map.entry("bench", List.of("storage", "rpc", "cluster", "compare", "jmh")),
                    Map.entry("book", List.of("serve")),
                    Map.entry("image", List.of()),
                    Map.entry("dist", List.of()),
                    Map.entry("install", List.of()),
                    Map.entry("simulate", List.of()),
                    Map.entry("torture", List.of()),
                    Map.entry("test", List.of()),
                    Map.entry("docs", List.of()),
                    Map.entry("version", List.of()),
                    Map.entry("jdk", List.of()),
                    Map.entry("help", List.of()));

    private final CommandContext context;

    @Spec private CommandSpec spec = CommandSpec.create();

    CompletionCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        CommandLine all = spec.root().commandLine();
        if (context.program().isEmpty()) {
            LAUNCHED.forEach((name, words) -> all.addSubcommand(name, launched(words)));
        }
        spec.commandLine().getOut().print(AutoComplete.bash("proglog", all));
        StandardOutput.requireWritten(spec.commandLine().getOut());
        return ExitCode.OK;
    }

    private static CommandLine launched(List<String> words) {
        CommandSpec command = CommandSpec.create();
        words.forEach(word -> command.addSubcommand(word, CommandSpec.create()));
        return new CommandLine(command);
    }
}
