package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.Terminal;

/// The command line, for tests of other packages that have nodes of their own.
public final class TestCommands {

    private TestCommands() {}

    /// Runs a client command that must succeed, and returns what it has printed.
    public static String run(InetSocketAddress node, Path certificates, String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        words.add("--addr=proglog:///127.0.0.1:" + node.getPort());
        words.add("--certs=" + certificates);
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        var records = new ByteArrayOutputStream();
        var terminal = new Terminal(InputStream.nullInputStream(), records);
        int exitCode =
                Main.commandLine(new CommandContext(System.getenv(), terminal), words)
                        .setOut(out)
                        .setErr(out)
                        .execute(words.toArray(String[]::new));
        assertThat(exitCode).as(printed.toString()).isZero();
        return (records.toString(StandardCharsets.UTF_8) + printed)
                .replace(System.lineSeparator(), "\n");
    }
}
