package proglog.consensus;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import proglog.Background;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.FreePorts;
import proglog.ProducerSequence;
import proglog.discovery.Member;
import proglog.discovery.MembershipConfig;
import proglog.observability.Telemetry;
import proglog.security.MutualTls;
import proglog.storage.PortableFiles;

/// Complete nodes in one process, which find each other by gossip. The first may bootstrap. For one
/// thread only.
final class JoinedNodes implements AutoCloseable {

    private static final String HERE = "127.0.0.1";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Path folder;
    private final MutualTls peers;
    private final EngineKind engine;
    private final List<String> names;
    private final Map<String, Integer> ports = new TreeMap<>(); // for gossip; the next is Raft's
    private final Map<String, ReplicatedNode> running = new TreeMap<>();
    private final Set<String> leaving = new HashSet<>();
    private long sequence;

    private JoinedNodes(Path folder, MutualTls peers, EngineKind engine, List<String> names) {
        this.folder = folder;
        this.peers = peers;
        this.engine = engine;
        this.names = names;
    }

    /// Creates nodes of these names, and starts none.
    static JoinedNodes in(Path folder, EngineKind engine, String... names) throws IOException {
        MutualTls peers = TestCertificates.make(folder.resolve("certs")).peer();
        JoinedNodes nodes = new JoinedNodes(folder, peers, engine, List.of(names));
        nodes.move(names);
        return nodes;
    }

    /// Gives these stopped nodes new addresses.
    void move(String... moved) {
        for (String name : moved) {
            ports.put(name, FreePorts.row(2).getFirst());
        }
    }

    /// The node's address for other nodes.
    String raftAddress(String name) {
        return HERE + ":" + (port(name) + 1);
    }

    private int port(String name) {
        return Objects.requireNonNull(ports.get(name));
    }

    private NodeConfig config(String name) {
        String raft = raftAddress(name);
        ClusterNode self = new ClusterNode(name, raft, name + ":1");
        ConsensusConfig consensus =
                ConsensusConfig.of(self, folder.resolve(name))
                        .withElectionTimeout(Duration.ofMillis(300));
        MembershipConfig membership =
                MembershipConfig.of(name, HERE + ":" + port(name))
                        .withTags(Map.of(Member.RAFT, raft, Member.RPC, self.rpcAddress()))
                        .withJoin(
                                names.stream()
                                        .filter(other -> !other.equals(name))
                                        .map(other -> HERE + ":" + port(other))
                                        .toList());
        return new NodeConfig(
                "proglog",
                name.equals(names.getFirst()) ? consensus.withFounders(List.of(self)) : consensus,
                engine,
                membership,
                new InetSocketAddress(InetAddress.ofLiteral(HERE), port(name) + 1),
                leaving.contains(name));
    }

    /// Starts these nodes, the first one always with the option to bootstrap.
    void start(String... started) throws Exception {
        List<Background<ReplicatedNode>> starts = new ArrayList<>();
        for (String name : started) {
            starts.add(
                    Background.start(() ->
                            ReplicatedNode.join(
                                    config(name), peers, Telemetry.off(), _ -> List.of())));
        }
        for (int i = 0; i < started.length; i++) {
            running.put(started[i], starts.get(i).result());
        }
    }

    /// Makes this node, which is not running, leave the cluster when it is stopped.
    void willLeave(String name) {
        leaving.add(name);
    }

    /// Stops this node. It tells the others only if it leaves.
    void stop(String name) {
        Objects.requireNonNull(running.remove(name)).close();
    }

    /// Deletes all files of this stopped node.
    void loseDisk(String name) throws IOException {
        PortableFiles.deleteTree(folder.resolve(name));
    }

    boolean isAnyLeading() {
        return running.values().stream()
                .anyMatch(node -> node.log().consensus().leadership().isSelf());
    }

    /// Waits until every node has these voters, and knows that the change is committed.
    void awaitVoters(String... voters) {
        for (ReplicatedNode node : running.values()) {
            Consensus<?> consensus = node.log().consensus();
            Background.until(() ->
                    consensus.nodes().stream()
                                    .map(ClusterNode::name)
                                    .toList()
                                    .equals(List.of(voters))
                            && consensus.nodes().stream().allMatch(consensus::hasVote));
        }
    }

    /// Appends `text` with a sequence, so that a change of leader does not matter.
    void append(String text) {
        Batch batch = new Batch(List.of(Bytes.utf8(text)), new ProducerSequence(1_000, ++sequence));
        var _ =
                running.values().stream()
                        .findAny()
                        .orElseThrow()
                        .log()
                        .append(batch, Deadline.after(PATIENCE));
    }

    /// Waits until each running node has exactly these records.
    void awaitAll(String... texts) {
        List<Bytes> expected = Stream.of(texts).map(Bytes::utf8).toList();
        for (ReplicatedNode node : running.values()) {
            Background.until(() -> node.log().offsets().next() == texts.length);
            List<Bytes> found =
                    LongStream.range(0, texts.length)
                            .mapToObj(offset -> node.log().read(offset).value())
                            .toList();
            if (!found.equals(expected)) {
                throw new AssertionError("expected %s, found %s".formatted(expected, found));
            }
        }
    }

    @Override
    public void close() {
        running.values().forEach(ReplicatedNode::close);
        peers.close();
    }
}
