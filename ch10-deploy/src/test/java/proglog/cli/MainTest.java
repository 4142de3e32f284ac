package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import proglog.agent.Version;
import proglog.cli.node.ConfigCommand;
import proglog.cli.terminal.CommandContext;

final class MainTest {

    private final StringWriter printed = new StringWriter();

    static Stream<String> commands() {
        return Main.commandLine(CommandContext.system()).getSubcommands().values().stream()
                .map(CommandLine::getCommandName)
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void explainsEveryCommand(String command) {
        assertThat(run(command, "--help")).isZero();

        assertThat(printed.toString()).startsWith("Usage: proglog " + command);
        if (!command.equals("log")) { // its two commands do
            assertThat(printed.toString()).contains("\nExamples:\n");
        }
    }

    @ParameterizedTest
    @CsvSource({"produce", "consume", "offsets", "positions"})
    void theFirstExampleNamesATopic(String command) {
        assertThat(run(command, "--help")).isZero();

        assertThat(printed.toString()).containsPattern("Examples:\n.* (-t|--topic) orders");
    }

    @Test
    void listsTheExitCodes() {
        assertThat(run("--help")).isZero();

        assertThat(printed.toString())
                .contains("  3   the command may have taken effect")
                .contains("  4   not permitted");
    }

    @Test
    void suggestsTheClosestCommand() {
        assertThat(run("prodcue")).isEqualTo(2);

        assertThat(printed.toString())
                .startsWith("proglog: unknown command 'prodcue'; did you mean 'produce'?");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    consume --folow | '--folow'; did you mean '--follow'?
                    consume --form=3 | '--form'; did you mean '--from'?
                    topic create a --partition 3 | '--partition'; did you mean '--partitions'?
                    log lsit | 'lsit'; did you mean 'list'?
                    log purge | unknown command 'purge'
                    consume -x | unknown option '-x'
                    log recover a --force | unknown option '--force'
                    topic configure a --replication-factor 3 | or one on each node of a smaller cluster
                    topic --create --topic orders | use proglog topic create
                    topic configure orders --partitions 6 | grow <name> --partitions <total>
                    log describe --topic orders | proglog log describe <name>
                    consume --max-messages 3 | use --count
                    consume -n 3 | use --count
                    consume -o start | use --from, --since or --tail
                    consume orders | 'orders'; for a topic, use --topic orders
                    consume --count | (<n>)
                    groups --list | the command lists all
                    servers orders | unknown argument 'orders'
                    produce -k 4711 | with -K : the line 4711:ink has the key 4711
                    topic list -X brokers=localhost | rpc-port, such as 127.0.0.1:8400
                    topic list --exclude-internal | shows no internal topics
                    group seek billing | use --reset with first, next, an offset or a time
                    group delete a b | name one group at a time, not 'a' and 'b'
                    acls list | proglog user manages passwords
                    cluster info | proglog rebalance spreads the partitions
                    group seek billing --to start | a time; it takes effect at once
                    """)
    void suggestsOnlyWhatIsRelated(String command, String ending) {
        assertThat(run(command.split(" "))).isEqualTo(2);

        assertThat(printed.toString().lines().toList().getFirst()).endsWith(ending);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void completesCommandsAndOptions(@TempDir Path folder)
            throws IOException, InterruptedException {
        assertThat(run("completion")).isZero();
        Path script = Files.writeString(folder.resolve("completion"), printed.toString());
        String ask =
                """
                source '%s'
                COMP_WORDS=(./proglog consume --fol); COMP_CWORD=2; _complete_proglog
                echo "${COMPREPLY[@]}"
                COMP_WORDS=(./proglog exam); COMP_CWORD=1; _complete_proglog
                echo "${COMPREPLY[@]}"
                """
                        .formatted(script);

        Process bash =
                new ProcessBuilder("bash", "-c", ask)
                        .redirectError(ProcessBuilder.Redirect.DISCARD) // it misses the Tab key
                        .start();
        String said = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        bash.waitFor();

        assertThat(said.lines().map(String::strip)).containsExactly("--follow", "example");
    }

    @Test
    void printsItsVersion() {
        assertThat(run("--version")).isZero();
        assertThat(printed.toString()).startsWith("proglog " + Version.text() + ", serves");
    }

    @Test
    void buildsOnlyTheCommandThatIsAskedFor() {
        assertThat(Main.commandLine(CommandContext.system(), List.of("logs")).getSubcommands())
                .containsOnlyKeys("logs");
    }

    @Test
    void theHelpOfASettingIsASentenceWithItsDefault() {
        CommandSpec config = ConfigCommand.commandLine().getCommandSpec();

        assertThat(config.findOption("--rpc-port").description())
                .containsExactly("Port for clients. Default: 8400.");
        assertThat(config.findOption("--zone").description()[0]).endsWith("different zones.");
        assertThat(config.findOption("--data").longestName()).isEqualTo("--data-dir");
    }

    private int run(String... arguments) {
        CommandLine commands = Main.commandLine(CommandContext.system());
        PrintWriter out = new PrintWriter(printed, true);
        return commands.setOut(out).setErr(out).execute(arguments);
    }
}
