package proglog.cli;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import proglog.FreePorts;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.ClusterPlan;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.Terminal;

/// The command line with a local cluster of its own. For many threads.
public final class TestCli implements AutoCloseable {

    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static final Pattern CHANGED =
            Pattern.compile("proglog: changed (the (?:local )?cluster .*)\\R");

    private final ClusterDirectory directory;
    private final int port;
    private final Map<String, String> environment;

    /// The result of a command.
    ///
    /// @param records the bytes written for records, one char each
    /// @param changed the cluster that it says it has changed, if any; `printed` lacks that line
    public record Result(int exitCode, String printed, String records, String changed) {

        public Result(int exitCode, String printed, String records) {
            this(exitCode, printed, records, "");
        }
    }

    private TestCli(Path folder, int port, Map<String, String> environment) {
        this.directory = new ClusterDirectory(folder);
        this.port = port;
        this.environment = environment;
    }

    public static TestCli in(Path folder) throws IOException {
        int port = FreePorts.row(10 * (ClusterPlan.DEFAULT_NODES + 1)).getFirst();
        Map<String, String> environment =
                Map.of(
                        "PROGLOG_HOME", ROOT.toString(),
                        "PROGLOG_ACL", ROOT.resolve("broker/topics/acl").toString(),
                        "PROGLOG_CLUSTER_DIR", folder.toString(),
                        "PROGLOG_PORT", String.valueOf(port));
        return new TestCli(folder, port, environment);
    }

    /// A command line whose nodes have the flags of a test's JVM, since they live for seconds too.
    public static TestCli withQuickNodes(Path folder) throws IOException {
        Path home = Files.createDirectory(folder.resolve("home"));
        Files.writeString(
                home.resolve("jvm.flags"),
                Files.readString(ROOT.resolve("tools/launcher/test.flags"))
                        + "-XX:-UseZGC -XX:+UseSerialGC\n");
        return in(folder.resolve("cluster")).with("PROGLOG_HOME", home.toString());
    }

    /// The same with another environment variable.
    public TestCli with(String variable, String value) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(variable, value);
        return new TestCli(directory.path(), port, more);
    }

    public ClusterDirectory directory() {
        return directory;
    }

    public CommandContext context() {
        return new CommandContext(
                environment,
                new Terminal(InputStream.nullInputStream(), OutputStream.nullOutputStream()));
    }

    /// The client port of the first node.
    public int port() {
        return port;
    }

    public Result run(String... arguments) {
        return run(new ByteArrayInputStream(new byte[0]), arguments);
    }

    public Result run(InputStream in, String... arguments) {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        int exitCode = commands(in, records, arguments).setOut(out).setErr(out).execute(arguments);
        String printed = records.toString(StandardCharsets.ISO_8859_1);
        Matcher changed = CHANGED.matcher(said.toString());
        String cluster = changed.find() ? changed.group(1) : "";
        return new Result(exitCode, changed.replaceFirst("") + printed, printed, cluster);
    }

    /// Runs a command that writes its records to `records`.
    public int exitCode(OutputStream records, String... arguments) {
        return commands(InputStream.nullInputStream(), records, arguments)
                .setErr(new PrintWriter(PrintWriter.nullWriter()))
                .execute(arguments);
    }

    private CommandLine commands(InputStream in, OutputStream records, String... arguments) {
        return Main.commandLine(
                new CommandContext(environment, new Terminal(in, records)), List.of(arguments));
    }

    /// Stops everything.
    @Override
    public void close() {
        var _ = run("down", "--delete");
    }
}
