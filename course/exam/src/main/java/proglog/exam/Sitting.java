package proglog.exam;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import proglog.Deadline;
import proglog.FreePorts;
import proglog.consensus.ClusterNode;
import proglog.course.Engines;
import proglog.course.node.ProcessCluster;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;
import proglog.torture.CheckedHistory;

/// Three processes of one entrant on new files, with the history of their clients. For one thread
/// at a time, but any thread may connect.
///
/// A wait throws an `IOException` that says what has not happened, or which node has ended.
final class Sitting implements AutoCloseable {

    /// The bound of each wait for the cluster.
    static final Duration LIMIT = Duration.ofSeconds(60);

    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int PORTS_PER_NODE = 3; // for clients, for Raft, and a spare one
    private static final Duration POLL = Duration.ofMillis(50);

    private final Path folder;
    private final List<ClusterNode> nodes;
    private final ChannelCredentials credentials;
    private final CheckedHistory history;
    private final ProcessCluster cluster;
    private final DiskLimit disk;
    private final Thread exitHook;
    private final List<ManagedChannel> channels = new CopyOnWriteArrayList<>();
    private final List<Story.Event> events = new ArrayList<>();

    private Sitting(Entrant entrant, Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.nodes = onFreePorts();
        this.credentials =
                entrant.usesTls() ? clientTls(folder, "root") : InsecureChannelCredentials.create();
        this.cluster = ProcessCluster.open(entrant.program(), nodes, folder, this::connect);
        this.history = CheckedHistory.open(folder.resolve("history.txt"));
        this.disk = new DiskLimit(folder, DiskLimit.BYTES);
        this.exitHook = new Thread(cluster::close, "stop-nodes"); // a paused node ends no other way
    }

    /// Prepares the files in `folder`, and starts no node yet.
    static Sitting open(Entrant entrant, Path folder) throws IOException {
        Sitting sitting = new Sitting(entrant, folder);
        Runtime.getRuntime().addShutdownHook(sitting.exitHook);
        return sitting;
    }

    private static List<ClusterNode> onFreePorts() {
        int port = FreePorts.row(NAMES.size() * PORTS_PER_NODE).getFirst();
        List<ClusterNode> nodes = new ArrayList<>();
        for (String name : NAMES) {
            nodes.add(new ClusterNode(name, "127.0.0.1:" + (port + 1), "127.0.0.1:" + port));
            port += PORTS_PER_NODE;
        }
        return List.copyOf(nodes);
    }

    /// A free TCP port of the node whose Raft listens at `raftPort`.
    static int sparePort(int raftPort) {
        return raftPort + 1;
    }

    /// The credentials of the client `name` for the cluster whose files are in `folder`.
    static ChannelCredentials clientTls(Path folder, String name) throws IOException {
        Path certs = Engines.certificates(ProcessCluster.certificates(folder));
        try (MutualTls tls = MutualTls.openClient(TlsFiles.in(certs, name))) {
            return tls.client();
        }
    }

    Path folder() {
        return folder;
    }

    List<ClusterNode> nodes() {
        return nodes;
    }

    List<ClusterNode> nodesBut(ClusterNode node) {
        return nodes.stream().filter(other -> !other.equals(node)).toList();
    }

    ProcessCluster cluster() {
        return cluster;
    }

    CheckedHistory history() {
        return history;
    }

    /// Opens a channel to a node's address for clients. [#close] shuts it down.
    ManagedChannel connect(String address) {
        ManagedChannel channel = Grpc.newChannelBuilder(address, credentials).build();
        channels.add(channel);
        return channel;
    }

    /// Notes what happens to the cluster now, for the history and for a story.
    void tell(String event) {
        events.add(new Story.Event(history.now(), event));
        history.note(event);
    }

    List<Story.Event> events() {
        return List.copyOf(events);
    }

    /// Starts the nodes that do not run, and waits until they listen.
    void startAll() throws IOException {
        List<ClusterNode> down =
                nodes.stream().filter(node -> cluster.process(node).isEmpty()).toList();
        if (!down.isEmpty()) {
            cluster.start(down);
            channels.removeIf(ManagedChannel::isShutdown);
            channels.forEach(ManagedChannel::resetConnectBackoff);
            tell(names(down) + (down.size() == 1 ? " has started" : " have started"));
        }
    }

    /// The names of `some` nodes, as a sentence has them.
    static String names(List<ClusterNode> some) {
        return some.stream()
                .map(ClusterNode::name)
                .collect(Collectors.joining(", "))
                .replaceFirst(", (\\w+)$", " and $1");
    }

    ClusterNode awaitLeaderAmong(List<ClusterNode> some) throws IOException {
        return await(
                names(some) + " did not agree on a leader among them, with three voters,",
                () -> cluster.leaderAmong(some));
    }

    /// Waits until an append that begins from now on is acknowledged.
    void awaitAppend() throws IOException {
        long now = history.now();
        await(
                "no append was acknowledged",
                () -> Optional.of(now).filter(history::hasAcknowledgedSince));
    }

    /// Lets `time` pass.
    void hold(Duration time) throws IOException {
        Deadline end = Deadline.after(time);
        do {
            requireSound();
        } while (end.pause(POLL));
    }

    private <T> T await(String otherwise, Supplier<Optional<T>> result) throws IOException {
        Deadline deadline = Deadline.after(LIMIT);
        do {
            requireSound();
            Optional<T> found = result.get();
            if (found.isPresent()) {
                return found.get();
            }
        } while (deadline.pause(POLL));
        throw deadline.hasPassed()
                ? new IOException("%s within %s s".formatted(otherwise, LIMIT.toSeconds()))
                : new InterruptedIOException("interrupted");
    }

    /// Throws if a node has ended by itself, or if the nodes' files have grown too large.
    void requireSound() throws IOException {
        cluster.requireRunning();
        disk.require();
    }

    /// Whether the nodes' files are within their limit.
    boolean hasRoom() {
        return !disk.isExceeded();
    }

    /// Kills the nodes, and keeps their files.
    @Override
    public void close() throws IOException {
        cluster.close();
        channels.forEach(ManagedChannel::shutdownNow);
        try {
            Runtime.getRuntime().removeShutdownHook(exitHook);
        } catch (IllegalStateException _) {
            // This process ends, and the hook runs.
        }
        history.close();
    }
}
