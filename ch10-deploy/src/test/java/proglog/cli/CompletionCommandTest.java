package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import proglog.cli.terminal.CommandContext;

/// Shell completion keeps up with the launcher, which handles some commands itself.
final class CompletionCommandTest {

    @Test
    void knowsEveryCommandOfTheLauncher() throws IOException {
        String[] commands =
                Files.readString(
                                Path.of(
                                        "../tools/launcher/src/main/java/proglog/launcher/Commands.java"))
                        .replaceFirst("(?s).*KNOWN =([^;]*);.*", "$1")
                        .replaceAll("[^a-z]+", " ")
                        .strip()
                        .split(" ");
        StringWriter script = new StringWriter();

        assertThat(
                        Main.commandLine(CommandContext.system())
                                .setOut(new PrintWriter(script))
                                .execute("completion"))
                .isZero();

        assertThat(script.toString()).contains("_proglog_bench_storage()");
        assertThat(commands)
                .contains("up")
                .allMatch(command -> script.toString().contains("_proglog_" + command + "()"));
    }
}
