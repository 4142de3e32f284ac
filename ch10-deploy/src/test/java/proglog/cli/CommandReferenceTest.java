package proglog.cli;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static proglog.ReferencePage.code;
import static proglog.ReferencePage.plain;
import static proglog.ReferencePage.row;
import static proglog.ReferencePage.table;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import proglog.ReferencePage;
import proglog.agent.Setting;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.Terminal;

/// Generates the manual's pages of commands and of exit codes from the commands' own help.
final class CommandReferenceTest {

    // An option that so many commands share is listed once.
    private static final int SHARED = 12;

    private final Terminal silent =
            new Terminal(InputStream.nullInputStream(), OutputStream.nullOutputStream());
    private final CommandSpec root =
            Main.commandLine(new CommandContext(Map.of(), silent)).getCommandSpec();
    private final List<CommandSpec> commands = below(root).toList();
    private final Map<String, Long> uses =
            commands.stream()
                    .flatMap(CommandReferenceTest::arguments)
                    .collect(groupingBy(CommandReferenceTest::argument, counting()));

    @Test
    void theManualHasEachCommandWithItsOptions() throws IOException {
        ReferencePage page = ReferencePage.called("commands");
        List<String> shared =
                commands.stream()
                        .flatMap(CommandReferenceTest::arguments)
                        .filter(this::isShared)
                        .map(CommandReferenceTest::argument)
                        .distinct()
                        .toList();

        page.require("shared options", table(shared, "option", "meaning"));
        page.require("commands", commands.stream().map(this::section).collect(joining("\n")));
    }

    @Test
    void theManualHasEachExitCode() throws IOException {
        ReferencePage page = ReferencePage.called("exit-codes");
        List<String> general = new ArrayList<>();
        root.usageMessage()
                .exitCodeList()
                .forEach((number, meaning) -> general.add(row(number, plain(meaning))));
        List<String> particular = new ArrayList<>();
        for (CommandSpec command : commands) {
            command.usageMessage()
                    .exitCodeList()
                    .forEach((number, meaning) ->
                            particular.add(row(code(name(command)), number, plain(meaning))));
        }

        page.require("all commands", table(general, "code", "meaning"));
        page.require("each command", table(particular, "command", "code", "meaning"));
    }

    @Test
    void theLaunchersHelpNamesEachCommand() throws IOException {
        String help =
                Files.readString(
                        ReferencePage.called("commands")
                                .file()
                                .resolveSibling("../../tools/launcher/usage.txt"));
        List<String> entries = List.of(help.split("\n  (?=\\w)", -1));

        assertThat(commands)
                .map(CommandReferenceTest::name)
                .allMatch(name ->
                        entries.stream()
                                .filter(entry -> entry.startsWith(name.split(" ", -1)[0]))
                                .anyMatch(entry -> entry.contains(name.replaceAll(".* ", ""))));
    }

    private static Stream<CommandSpec> below(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .flatMap(one -> Stream.concat(Stream.of(one), below(one)));
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("proglog ".length());
    }

    private String section(CommandSpec command) {
        List<ArgSpec> all = arguments(command).toList();
        List<String> own =
                all.stream().filter(one -> !isShared(one)).map(one -> argument(one)).toList();
        List<String> more =
                new ArrayList<>(
                        all.stream()
                                .filter(this::isShared)
                                .map(one -> code(((OptionSpec) one).longestName()))
                                .toList());
        if (takesSettings(command)) {
            more.add("each of [the settings](settings.md)");
        }
        return "%s %s\n\n%s\n%s%s"
                .formatted(
                        name(command).contains(" ") ? "###" : "##",
                        name(command),
                        plain(String.join(" ", command.usageMessage().description())),
                        own.isEmpty() ? "" : "\n" + table(own, "option", "meaning"),
                        more.isEmpty()
                                ? ""
                                : "\nIt also takes %s.\n".formatted(String.join(", ", more)));
    }

    private boolean isShared(ArgSpec one) {
        return one.isOption() && uses.getOrDefault(argument(one), 0L) >= SHARED;
    }

    private static boolean takesSettings(CommandSpec command) {
        return Arrays.stream(Setting.values())
                .allMatch(setting -> command.findOption("--" + setting.key()) != null);
    }

    private static Stream<ArgSpec> arguments(CommandSpec command) {
        List<String> settings =
                takesSettings(command)
                        ? Arrays.stream(Setting.values()).map(one -> "--" + one.key()).toList()
                        : List.of();
        return Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(),
                        command.options().stream()
                                .filter(one -> !one.usageHelp() && !one.versionHelp())
                                .filter(one -> !settings.contains(one.longestName())))
                .filter(one -> !one.hidden());
    }

    private static String argument(ArgSpec one) {
        String typed =
                one instanceof OptionSpec option
                        ? String.join(", ", option.names())
                                + (option.arity().max() > 0 ? " " + one.paramLabel() : "")
                        : one.paramLabel();
        return row(code(typed), plain(String.join(" ", one.description())));
    }
}
