package proglog.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine;
import proglog.Deadline;
import proglog.FreePorts;
import proglog.agent.Agent;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import proglog.cli.dev.DevCommand;
import proglog.cli.node.LocalNode;
import proglog.cli.remote.Target;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.Parts;
import proglog.grpc.cli.Terminal;

/// Starts a node, then writes, reads and stops it with this program's own commands: the training
/// run for Java's ahead-of-time cache, with which nodes and commands start faster. Not thread-safe.
public final class Rehearsal {

    private static final List<Setting> PORTS =
            List.of(
                    Setting.RPC_PORT,
                    Setting.GOSSIP_PORT,
                    Setting.RAFT_PORT,
                    Setting.ADMIN_PORT,
                    Setting.PROBE_PORT);
    private static final int BATCHES = 10;
    private static final int LINES = 200;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_PERIOD = Duration.ofMillis(1);

    // Kafka's Metadata in version 1, which creates the topic "a".
    private static final String METADATA_REQUEST = "000000110003000100000000000000000001000161";

    private final Path folder;
    private final Map<String, String> environment;
    private final boolean onlyNode;

    private Rehearsal(Path folder, Map<String, String> environment, boolean onlyNode) {
        this.folder = folder;
        this.environment = environment;
        this.onlyNode = onlyNode;
    }

    /// Runs the training in a temporary directory on free ports; with the argument `node`, only
    /// what `serve` and `dev` need. The ACL comes from the settings, or from the variable
    /// `PROGLOG_ACL`.
    public static void main(String... arguments) throws IOException {
        Path folder = Files.createTempDirectory("rehearsal");
        String nowhere = folder.resolve("cluster").toString();
        boolean onlyNode = List.of(arguments).indexOf("node") == 0;
        String port = String.valueOf(FreePorts.row(PORTS.size()).getFirst());
        Rehearsal rehearsal =
                new Rehearsal(
                        folder,
                        Map.of(Configuration.CLUSTER_DIR, nowhere, "PROGLOG_PORT", port),
                        onlyNode);
        rehearsal.play(rehearsal.certificates());
        rehearsal.playDev();
        if (System.getenv("PROGLOG_CONTAINER") != null) {
            DevJvm.execute(List.of(nowhere)); // which returns, because there is no such program
        }
        System.exit(0); // threads that still run need not end
    }

    private Path certificates() {
        Path certificates = folder.resolve("certs");
        run("certs", "--dir", certificates.toString());
        return certificates;
    }

    private void play(Path certificates) throws IOException {
        try (Agent agent = Agent.start(config(certificates))) {
            Deadline.after(TIMEOUT)
                    .poll(POLL_PERIOD, () -> agent.log().consensus().leadership().isSelf());
            String node = LocalNode.addressOf(agent.rpcAddress().getPort());
            produceAndConsume(certificates, node);
            if (!onlyNode) {
                produceAndConsume(certificates, Target.CLUSTER_SCHEME + node);
                ask(certificates, Target.CLUSTER_SCHEME + node);
            }
        }
    }

    private void playDev() throws IOException {
        int port = FreePorts.any();
        DevCommand dev = new DevCommand(new CommandContext(environment, Terminal.system()));
        new CommandLine(dev)
                .setOut(new PrintWriter(PrintWriter.nullWriter()))
                .parseArgs("--port", String.valueOf(port));
        try (Parts parts = new Parts();
                Socket client = new Socket()) {
            var _ = dev.start(parts);
            client.connect(new InetSocketAddress(InetAddress.ofLiteral(LocalNode.HOST), port));
            client.setSoTimeout((int) TIMEOUT.toMillis());
            client.getOutputStream().write(HexFormat.of().parseHex(METADATA_REQUEST));
            var _ = client.getInputStream().read();
            if (!onlyNode) {
                run("produce", "--topic", "a", folder.resolve("lines").toString());
            }
        }
    }

    private void produceAndConsume(Path certificates, String target) throws IOException {
        Path lines = folder.resolve("lines");
        Files.write(
                lines, IntStream.range(0, LINES).mapToObj("a line, number %s"::formatted).toList());
        for (int batch = 0; batch < BATCHES; batch++) {
            call(certificates, target, "produce", lines.toString());
        }
        call(certificates, target, "consume", "--from", "0", "--count", "" + LINES * BATCHES);
    }

    private void ask(Path certificates, String target) {
        for (String question : List.of("servers", "offsets", "health")) {
            call(certificates, target, question);
        }
        run("status");
        run("config", "--bind-addr", LocalNode.HOST);
        run("produce", "--help");
    }

    private void call(Path certificates, String target, String command, String... more) {
        List<String> words = new ArrayList<>(List.of(command, "--addr", target));
        words.addAll(List.of("--certs", certificates.toString()));
        words.addAll(List.of(more));
        run(words.toArray(String[]::new));
    }

    private void run(String... words) {
        Terminal silent =
                new Terminal(InputStream.nullInputStream(), OutputStream.nullOutputStream());
        // Without words, the classes of all commands are loaded, and so get into the cache.
        CommandLine commands =
                Main.commandLine(
                                new CommandContext(environment, silent),
                                onlyNode ? List.of(words) : List.of())
                        .setOut(new PrintWriter(PrintWriter.nullWriter()));
        if (commands.execute(words) > 1) { // `status` returns 1: there is no local cluster
            throw new IllegalStateException(
                    String.join(" ", words) + " failed in the training run");
        }
    }

    private AgentConfig config(Path certificates) throws IOException {
        return AgentConfig.of(Configuration.read(settings(certificates), Map.of()));
    }

    private Map<Setting, String> settings(Path certificates) throws IOException {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        settings.put(Setting.NODE_NAME, "rehearsal");
        settings.put(Setting.DATA_DIR, folder.resolve("data").toString());
        settings.put(Setting.BIND_ADDR, LocalNode.HOST);
        settings.put(Setting.BOOTSTRAP, "true");
        Iterator<Integer> free = FreePorts.row(PORTS.size()).iterator();
        PORTS.forEach(port -> settings.put(port, String.valueOf(free.next())));
        settings.put(Setting.SERVER_TLS_CERT_FILE, certificates.resolve("server.pem").toString());
        settings.put(
                Setting.SERVER_TLS_KEY_FILE, certificates.resolve("server-key.pem").toString());
        settings.put(Setting.SERVER_TLS_CA_FILE, certificates.resolve("ca.pem").toString());
        settings.put(Setting.PEER_TLS_CERT_FILE, certificates.resolve("peer.pem").toString());
        settings.put(Setting.PEER_TLS_KEY_FILE, certificates.resolve("peer-key.pem").toString());
        settings.put(Setting.PEER_TLS_CA_FILE, certificates.resolve("ca.pem").toString());
        Optional.ofNullable(System.getenv("PROGLOG_ACL"))
                .map(Path::of)
                .ifPresent(access -> {
                    settings.put(Setting.ACL_MODEL_FILE, access.resolve("model.conf").toString());
                    settings.put(Setting.ACL_POLICY_FILE, access.resolve("policy.csv").toString());
                });
        return settings;
    }
}
