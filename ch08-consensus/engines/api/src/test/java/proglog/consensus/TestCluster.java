package proglog.consensus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import proglog.Background;
import proglog.Bytes;
import proglog.FreePorts;

/// Nodes in one process, over mutual TLS on the loopback address. For one thread only.
public final class TestCluster implements AutoCloseable {

    /// The tested engine.
    @FunctionalInterface
    public interface Engines {

        /// Creates the engine of a node.
        Engine engine(ConsensusConfig config, PeerNetwork network);
    }

    private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");
    private static final long MIB = 1024 * 1024;

    private final Path folder;
    private final TestCertificates certificates;
    private final Engines engines;
    private final UnaryOperator<ConsensusConfig> settings;
    private final Map<String, ClusterNode> known = new TreeMap<>();
    private final Map<String, TestNode> running = new TreeMap<>();
    private final Map<String, Traffic> traffic = new TreeMap<>();
    private List<ClusterNode> founders = List.of();

    private TestCluster(
            Path folder,
            TestCertificates certificates,
            Engines engines,
            UnaryOperator<ConsensusConfig> settings) {
        this.folder = folder;
        this.certificates = certificates;
        this.engines = engines;
        this.settings = settings;
    }

    /// A cluster below `folder` without nodes; `settings` change the defaults.
    public static TestCluster in(
            Path folder, Engines engines, UnaryOperator<ConsensusConfig> settings) {
        return new TestCluster(
                folder, TestCertificates.make(folder.resolve("certs")), engines, settings);
    }

    /// The same with these nodes as founders.
    public static TestCluster of(Path folder, Engines engines, String... names) {
        TestCluster cluster = in(folder, engines, UnaryOperator.identity());
        cluster.found(names);
        return cluster;
    }

    /// Starts these nodes as the founders of the cluster.
    public void found(String... names) {
        founders = List.of(names).stream().map(this::place).toList();
        founders.forEach(node -> start(node.name()));
    }

    /// Gives this node new addresses.
    public ClusterNode place(String name) {
        ClusterNode node =
                new ClusterNode(
                        name,
                        "127.0.0.1:" + FreePorts.any(),
                        String.format(Locale.ROOT, "127.0.0.1:1%04d", known.size()));
        known.put(name, node);
        return node;
    }

    /// Starts this node, for the first time or again.
    public TestNode start(String name) {
        ClusterNode node = known.containsKey(name) ? known.get(name) : place(name);
        ConsensusConfig config =
                settings.apply(
                        ConsensusConfig.of(node, directory(name))
                                .withFounders(founders.contains(node) ? founders : List.of())
                                .withElectionTimeout(Duration.ofMillis(600))
                                .withFiles(4 * MIB, 256 * MIB));
        try {
            PeerNetwork network = certificates.network("ours");
            try {
                traffic.put(name, Traffic.of(network));
                int port = Integer.parseInt(node.raftAddress().split(":")[1]);
                TestNode started =
                        TestNode.start(
                                config,
                                network,
                                engines.engine(config, network),
                                new InetSocketAddress(HERE, port));
                running.put(name, started);
                return started;
            } catch (IOException | RuntimeException failure) {
                network.close();
                throw failure;
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The data directory of this node.
    public Path directory(String name) {
        return folder.resolve("node-" + name);
    }

    /// The certificates of all its nodes.
    public TestCertificates certificates() {
        return certificates;
    }

    /// Stops this node without a word to the others.
    public void stop(String name) {
        Optional.ofNullable(running.remove(name)).ifPresent(TestNode::close);
    }

    /// Stops it and starts it again.
    public TestNode restart(String name) {
        stop(name);
        return start(name);
    }

    /// The running node `name`.
    public TestNode node(String name) {
        return Optional.ofNullable(running.get(name)).orElseThrow();
    }

    /// The traffic of this node since its last start.
    public Traffic traffic(String name) {
        return Objects.requireNonNull(traffic.get(name));
    }

    /// All running nodes, by name.
    public List<TestNode> nodes() {
        return new ArrayList<>(running.values());
    }

    /// Waits until a running node leads.
    public TestNode leader() {
        Background.until(() -> running.values().stream().anyMatch(TestNode::leads));
        // It may have stopped leading in between.
        return running.values().stream()
                .filter(TestNode::leads)
                .max((a, b) -> Long.compare(term(a), term(b)))
                .orElseGet(this::leader);
    }

    /// Waits until a running node leads, and returns what it says of that.
    public Leadership leadership() {
        Leadership leadership = leader().consensus().leadership();
        return leadership.isSelf() ? leadership : leadership();
    }

    private static long term(TestNode node) {
        return node.consensus().leadership().term();
    }

    /// A running node that does not lead.
    public TestNode follower() {
        TestNode leader = leader();
        return running.values().stream()
                .filter(node -> !node.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    /// Has a new text applied, once.
    public void append(String text) {
        append(List.of(text));
    }

    /// Has new texts applied, each once and in their order. Raft may hold an election at any time,
    /// and nothing else may fail a proposal.
    public void append(List<String> texts) {
        Leadership leadership = leadership();
        long term = leadership.term();
        TestNode leader = node(leadership.leader().orElseThrow().name());
        List<CompletableFuture<Throwable>> answers =
                texts.stream()
                        .map(text -> leader.consensus().propose(term, Bytes.utf8(text)))
                        .map(answer -> answer.handle((_, failure) -> failure))
                        .toList();
        List<Throwable> failures =
                answers.stream().map(TestNode::get).filter(Objects::nonNull).toList();
        if (!failures.isEmpty()) {
            List<String> applied = appliedAfter(term, failures.getFirst());
            append(texts.stream().filter(text -> !applied.contains(text)).toList());
        }
    }

    // What a later leader has not applied of a term's proposals, no node will.
    private List<String> appliedAfter(long term, Throwable failure) {
        try {
            Background.until(() -> leadership().term() > term);
        } catch (AssertionError _) {
            throw new AssertionError("no election explains a proposal's failure", failure);
        }
        TestNode later = leader();
        LeaderCalls.repeat(later.consensus()::barrier);
        return later.machine().applied();
    }

    /// Gives `node` a vote, whichever node leads.
    public void addVoter(ClusterNode node) {
        LeaderCalls.repeat(() -> leader().consensus().addVoter(node));
    }

    /// Removes the voter `name`, whichever node leads.
    public void removeVoter(String name) {
        LeaderCalls.repeat(() -> leader().consensus().removeVoter(name));
    }

    /// Makes `successor` the leader, whichever node leads.
    public void transferLeadership(TestNode successor) {
        LeaderCalls.transfer(() -> leader().consensus(), successor.node().name());
    }

    /// Waits until all running nodes have applied the same texts, the last of them `text`.
    public List<String> agreeOn(String text) {
        try {
            Background.until(() ->
                    running.values().stream()
                                            .map(node -> node.machine().applied())
                                            .distinct()
                                            .count()
                                    == 1
                            && leader().machine().applied().getLast().equals(text));
        } catch (AssertionError late) {
            throw new AssertionError(
                    "no agreement on '%s': %s"
                            .formatted(
                                    text,
                                    running.values().stream().map(TestCluster::describe).toList()),
                    late);
        }
        return leader().machine().applied();
    }

    private static String describe(TestNode node) {
        return "%s has applied %s texts in term %s (%s)"
                .formatted(
                        node.node().name(),
                        node.machine().applied().size(),
                        term(node),
                        node.consensus().failure().getNow("in service"));
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
