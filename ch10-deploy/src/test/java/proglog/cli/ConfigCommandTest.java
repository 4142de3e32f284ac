package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.agent.Setting;
import proglog.cli.terminal.CommandContext;

/// What `proglog config` prints, and what it refuses.
final class ConfigCommandTest {

    private final StringWriter printed = new StringWriter();
    private final StringWriter complained = new StringWriter();

    @Test
    void printsEachSettingWithItsOrigin(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("node.yaml"), "raft-port: 9402\n");

        int exitCode = run("config", "--rpc-port", "9400", "--config-file", file.toString());

        assertThat(exitCode).isZero();
        assertThat(printed.toString().lines().map(line -> line.replaceAll(" +", " ")))
                .contains(
                        "rpc-port: 9400 # --rpc-port",
                        "raft-port: 9402 # " + file + " line 1",
                        "gossip-port: 8401 # default",
                        "start-join-addrs: '' # default");
    }

    @Test
    void printsAValidSettingsFile(@TempDir Path folder) throws IOException {
        run(
                "config",
                "--node-name",
                "a",
                "--bootstrap",
                "--start-join-addrs",
                "x:1,y:2",
                "--cluster-id",
                "null");
        Path file = Files.writeString(folder.resolve("node.yaml"), printed.toString());
        String first = printed.toString().replaceAll(" *#.*", "");
        printed.getBuffer().setLength(0);

        assertThat(run("config", "--config-file", file.toString())).isZero();

        assertThat(printed.toString().replaceAll(" *#.*", "")).isEqualTo(first);
        assertThat(first.lines()).hasSize(Setting.values().length - 1);
    }

    @Test
    void escapesAValueSoThatItIsReadAgain(@TempDir Path folder) throws IOException {
        run("config", "--data-dir", "a\n\033\"b");
        Path file = Files.writeString(folder.resolve("node.yaml"), printed.toString());
        printed.getBuffer().setLength(0);

        assertThat(run("config", "--config-file", file.toString())).isZero();

        assertThat(printed.toString()).startsWith("data-dir: \"a\\u000a\\u001b\\\"b\" ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"config", "completion"})
    void failsWhenTheOutputIsLost(String command) {
        PrintWriter lost = new PrintWriter(PrintWriter.nullWriter());
        lost.close();

        assertThat(
                        Main.commandLine(CommandContext.system())
                                .setOut(lost)
                                .setErr(new PrintWriter(complained))
                                .execute(command))
                .isEqualTo(1);
    }

    @Test
    void takesAnArgumentWithAnAtSignAsItIs() {
        assertThat(run("config", "--data-dir", "@@here")).isZero();

        assertThat(printed.toString()).startsWith("data-dir: '@@here' ");
    }

    @Test
    void refusesListsInLists(@TempDir Path folder) throws IOException {
        Path endless = Files.writeString(folder.resolve("a"), "start-join-addrs: &a [*a]");
        Path deep = Files.writeString(folder.resolve("b"), "data-dir:\n" + "- ".repeat(100_000));

        assertThat(run("config", "--config-file", endless.toString())).isEqualTo(2);
        assertThat(run("config", "--config-file", deep.toString())).isEqualTo(2);
    }

    @Test
    void rejectsAnUnknownOption() {
        assertThat(run("config", "--acl-polcy-file", "x")).isEqualTo(2);

        assertThat(complained.toString().lines())
                .first()
                .isEqualTo(
                        "proglog: unknown option '--acl-polcy-file'; did you mean"
                                + " '--acl-policy-file'?");
    }

    @Test
    void rejectsAnUnknownCommand() {
        assertThat(run("serv")).isEqualTo(2);

        assertThat(complained.toString().lines())
                .first()
                .isEqualTo("proglog: unknown command 'serv'; did you mean 'serve'?");
    }

    @Test
    void rejectsInvalidSettingsInOneLine() {
        assertThat(run("config", "--rpc-port", "abc")).isEqualTo(2);

        assertThat(complained.toString().lines())
                .containsExactly(
                        "proglog: rpc-port is 'abc' (--rpc-port), must be a port from 1 to 65535");
    }

    @Test
    void serveRejectsThemToo() {
        assertThat(run("serve", "--drain-delay", "1h")).isEqualTo(2);

        assertThat(complained.toString().lines())
                .containsExactly(
                        "proglog: drain-delay is '1h' (--drain-delay), must be at most 5s");
    }

    private int run(String... arguments) {
        return Main.commandLine(CommandContext.system())
                .setOut(new PrintWriter(printed, true))
                .setErr(new PrintWriter(complained, true))
                .execute(arguments);
    }

    @ParameterizedTest
    @CsvSource({
        "0, --otlp-endpoint=https://me:hunter2@traces.example",
        "2, --otlp-endpoint=https://me:hun/ter2@traces.example",
        "2, --otlp-endpoint=https://traces.example/?key=hunter2",
        "2, --otlp-endpoint=me:hunter2@traces.example",
        "2, '--kafka-settings=num.partitions=3,ssl.key.password=hunter2'",
        "2, --password=hunter2"
    })
    void printsNoPassword(int exitCode, String option) {
        assertThat(run("config", option)).isEqualTo(exitCode);

        assertThat(printed + " " + complained).isNotBlank().doesNotContain("hun", "ter2");
    }

    @Test
    void aFileThatLacksAPasswordDoesNotPassForTheSettings(@TempDir Path folder) throws IOException {
        run("config", "--otlp-endpoint", "https://me:hunter2@traces.example");
        Path file = Files.writeString(folder.resolve("node.yaml"), printed.toString());

        assertThat(run("config", "--config-file", file.toString())).isEqualTo(2);
        assertThat(complained.toString()).contains("with its whole password");
    }
}
