package proglog.course.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.BindableService;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusStats;
import proglog.consensus.EngineKind;
import proglog.course.Engines;
import proglog.course.Log;
import proglog.course.layers.Layers;

/// One process of a [ClusterShell]: the reader's service, replicated log, Raft, state machine and
/// files, inside the reader's layers. It answers each line of its standard input with one line, and
/// ends with that input. Thread-safe.
record ServingNode(Consensus<Long> raft, Log log, Layers layers) {

    static final List<String> NAMES = List.of("a", "b", "c", "d", "e");
    static final List<String> FOUNDERS = NAMES.subList(0, 3);

    // How its lines for the shell begin. The reader's code may print others.
    static final String DONE = "shell, done: ";
    static final String FAILED = "shell, failed: ";

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int ROOM = 1000; // entries: so few, that a reader sees the end of memory
    private static final int SNAPSHOT_BYTES = 20_000; // 200 entries without a command
    private static final int SEGMENT_BYTES = 64 * 1024;
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final Duration POLL = Duration.ofMillis(20);

    // A node has four ports in a row: for clients, gossip, Raft and metrics.
    private static int port(String name) {
        return Integer.parseInt(System.getenv().getOrDefault("PROGLOG_PORT", "8400"))
                + 10 * NAMES.indexOf(name);
    }

    static ClusterNode addresses(String name) {
        return new ClusterNode(name, "127.0.0.1:" + (port(name) + 2), "127.0.0.1:" + port(name));
    }

    /// Runs the node `name` of the cluster in `folder`, and ends this process. Nothing is closed,
    /// since a node has to survive being killed anyway.
    static void run(
            Demo parts,
            BiFunction<Consensus<Long>, Log, BindableService> service,
            String name,
            Path folder) {
        try {
            ServingNode node = start(parts, service, name, folder);
            Thread.ofVirtual().name("watch").start(node::watch);
            IO.println(DONE + String.join("; ", node.layers.description()));
            new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .map(node::answer)
                    .forEach(IO::println);
            Runtime.getRuntime().halt(0);
        } catch (IOException | RuntimeException e) {
            stop(e.toString());
        }
    }

    private static ServingNode start(
            Demo parts,
            BiFunction<Consensus<Long>, Log, BindableService> service,
            String name,
            Path folder)
            throws IOException {
        Path home = folder.resolve(name);
        Layers layers = Layers.open(port(name) + 3);
        Log local =
                layers.around(parts.storage().open(Files.createDirectories(home.resolve("log"))));
        List<String> founders = FOUNDERS.contains(name) ? FOUNDERS : List.of();
        ConsensusConfig config =
                ConsensusConfig.of(addresses(name), home.resolve("raft"))
                        .withFounders(founders.stream().map(ServingNode::addresses).toList())
                        .withFiles(SEGMENT_BYTES, SNAPSHOT_BYTES);
        Consensus<Long> raft =
                Engines.start(
                        EngineKind.COURSE,
                        config,
                        folder.resolve("certs"),
                        parts.machine().apply(local));
        Log log = parts.replicated().apply(raft, local);
        layers.server(new InetSocketAddress(LOOPBACK, port(name)))
                .addService(service.apply(raft, log))
                .build()
                .start();
        var seeds = FOUNDERS.stream().map(one -> new InetSocketAddress(LOOPBACK, port(one) + 1));
        var _ = layers.join(name, port(name) + 1, seeds.toList(), addresses(name).rpcAddress());
        return new ServingNode(raft, log, layers);
    }

    private void watch() {
        var _ = Deadline.never().poll(POLL, () -> raft.failure().isDone() || entries() > ROOM);
        stop(raft.failure().getNow("it has no room for more than %s entries".formatted(ROOM)));
    }

    private static void stop(String why) {
        IO.println("stops: " + why);
        Runtime.getRuntime().halt(1);
    }

    private long entries() {
        ConsensusStats stats = raft.stats();
        return stats.lastIndex() - stats.snapshotIndex();
    }

    private String answer(String line) {
        List<String> words = List.of(line.split(" ", -1));
        try {
            return DONE
                    + switch (words.getFirst()) {
                        case "status" -> status();
                        case "led-term" -> String.valueOf(ledTerm());
                        case "barrier" -> after(raft.barrier());
                        case "add" -> after(raft.addVoter(addresses(words.getLast())));
                        case "remove" -> after(raft.removeVoter(words.getLast()));
                        default -> throw new IllegalArgumentException("unknown request " + line);
                    };
        } catch (RuntimeException e) {
            return FAILED + e.getMessage();
        }
    }

    // A Raft with fixed voters may elect itself on a node that has none.
    private long ledTerm() {
        return raft.leadership().isSelf() && !raft.nodes().isEmpty() ? raft.leadership().term() : 0;
    }

    /// Waits for `call`, and returns the end of the log.
    private String after(Future<Void> call) {
        Deadline.after(PATIENCE).await(call);
        return String.valueOf(log.end());
    }

    private String status() {
        ConsensusStats stats = raft.stats();
        return "%-9s  term %s  records %s  entries %s%s%s"
                .formatted(
                        stats.role().name().toLowerCase(Locale.ROOT),
                        stats.term(),
                        log.end(),
                        entries(),
                        stats.snapshotIndex() == 0
                                ? ""
                                : " after a snapshot of " + stats.snapshotIndex(),
                        layers.members().isEmpty() ? "" : "  members " + layers.members().keySet());
    }
}
