package proglog.course.node;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import proglog.consensus.ClusterNode;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Move;

/// Two nodes that start, serve, fail to start and stop. Each step is judged by the rules of stage
/// node. For one thread only.
final class Lives {

    /// What keeps a node from starting.
    enum Obstacle {
        PORT,
        CORRUPT_RAFT,
        UNREADABLE_RAFT,
        GOSSIP_PORT
    }

    static final List<Obstacle> WITHOUT_GOSSIP =
            List.of(Obstacle.PORT, Obstacle.CORRUPT_RAFT, Obstacle.UNREADABLE_RAFT);

    private static final String WIRE =
            "Serve a ClusterService on config.rpcSocket(). Its ReplicatedLog and the LogMachine"
                    + " inside the ProducerMachine need the same FileLog.";
    private static final String CLOSE =
            "Close every part once, in the reverse order of opening, also after Raft has failed.";
    private static final String CLEAN_UP =
            "If a part fails to start, after a RuntimeException as after an IOException, close"
                    + " those that have started, and throw the failure.";

    final WatchedNode a;
    final WatchedNode b;
    private final FakeCluster cluster;
    private final String founder;
    private final List<WatchedNode> running = new ArrayList<>();
    private final Map<WatchedNode, NodeFiles> files = new HashMap<>();
    private final Map<WatchedNode, Future<?>> streams = new HashMap<>();
    private int records;

    Lives(NodeChecks checks, String founder) {
        this.cluster = checks.cluster;
        this.founder = founder;
        this.a = checks.node("a");
        this.b = checks.node("b");
    }

    static void check(NodeChecks checks, int seeds, List<Obstacle> obstacles) {
        checks.check(
                seeds,
                draws -> new Lives(checks, draws.oneOf(List.of("a", "b"))).play(draws, obstacles));
    }

    private void play(Draws draws, List<Obstacle> obstacles) {
        draws.steps(
                14,
                Move.of(4, () -> start(draws.oneOf(down()), draws.oneIn(2)))
                        .when(() -> !down().isEmpty()),
                Move.of(1, () -> failToStart(draws.oneOf(down()), draws.oneOf(obstacles)))
                        .when(() -> !down().isEmpty()),
                Move.of(4, () -> append(draws.oneOf(running), records > 0 && draws.oneIn(3)))
                        .when(() -> !running.isEmpty()),
                Move.of(2, () -> read(draws.oneOf(running), draws.between(0, records - 1)))
                        .when(() -> !running.isEmpty() && records > 0),
                Move.of(3, () -> stop(draws.oneOf(running), draws.oneIn(3)))
                        .when(() -> !running.isEmpty()));
        List.copyOf(running).forEach(node -> stop(node, false));
    }

    /// Each kind of step at least once.
    void tour() {
        failToStart(a, Obstacle.UNREADABLE_RAFT);
        start(a, true);
        start(b, false);
        append(a, false);
        stop(b, false);
        append(a, false);
        for (Obstacle obstacle : WITHOUT_GOSSIP) {
            failToStart(b, obstacle);
            append(a, false);
        }
        read(a, 0);
        stop(a, true);
        start(a, false);
        append(a, true);
        read(a, 1);
    }

    private List<WatchedNode> down() {
        return Stream.of(a, b).filter(node -> !running.contains(node)).toList();
    }

    private NodeFiles files(WatchedNode node) {
        return files.computeIfAbsent(node, _ -> new NodeFiles(cluster, node));
    }

    private void begin(WatchedNode node, boolean hasSeed) throws IOException {
        var seeds = Stream.of(a, b).filter(other -> hasSeed && !other.equals(node));
        node.start(node.name().equals(founder), seeds.toArray(WatchedNode[]::new));
    }

    void start(WatchedNode node, boolean hasSeed) {
        try {
            begin(node, hasSeed);
            files(node).requireFound();
        } catch (IOException failure) {
            throw cluster.story("The start has thrown `%s`.".formatted(failure), CLOSE, failure);
        }
        running.add(node);
        List<ClusterNode> founders = node.raftConfig().founders();
        boolean isFounder = node.name().equals(founder);
        cluster.require(
                founders.isEmpty()
                        ? !isFounder || node.hasFounded // Raft ignores the list from then on
                        : isFounder && founders.equals(List.of(node.self())),
                "The Raft of `%s` begins with the voters `%s`.".formatted(node.name(), founders),
                "Two founders are two clusters. Only config.isFounder() tells who founds, whatever"
                    + " a node's name, seeds and files are: withFounders(List.of(config.self())).");
        // Only a server on all addresses holds this port of another loopback address, too.
        cluster.require(
                Layout.isFree(new InetSocketAddress("127.0.0.2", node.rpcSocket().getPort()))
                        || !Layout.isFree(new InetSocketAddress("127.0.0.2", 0)),
                "The server listens on all addresses, so the whole network can call it.",
                "Use NettyServerBuilder.forAddress, not forPort.");
    }

    void failToStart(WatchedNode node, Obstacle obstacle) {
        node.raftFailure =
                switch (obstacle) {
                    case CORRUPT_RAFT -> new IllegalStateException("Raft's files are corrupt");
                    case UNREADABLE_RAFT -> new IOException("Raft's files are unreadable");
                    case PORT, GOSSIP_PORT -> null;
                };
        try (Closeable _ = hinder(node, obstacle)) {
            begin(node, false);
            throw cluster.story("The start has returned, but a part has failed.", CLEAN_UP, null);
        } catch (IOException | RuntimeException thrown) {
            cluster.step("the start throws " + thrown);
            Exception reason = node.raftFailure;
            cluster.require(
                    reason == null || (thrown + " " + thrown.getCause()).contains("Raft's files"),
                    "The start has thrown another exception, which hides the reason.",
                    CLEAN_UP);
        }
        node.raftFailure = null;
        requireNothingOpen(node, "after the failed start", CLEAN_UP);
    }

    private Closeable hinder(WatchedNode node, Obstacle obstacle) throws IOException {
        if (node.raftFailure != null) {
            cluster.step("the next start of Raft throws " + node.raftFailure);
            return () -> {};
        }
        boolean isGossip = obstacle == Obstacle.GOSSIP_PORT;
        String port = isGossip ? "gossip port" : "port";
        cluster.step("another program has the %s of %s".formatted(port, node.name()));
        return isGossip
                ? new DatagramSocket(node.gossipSocket())
                : new ServerSocket(node.rpcSocket().getPort(), 1, Layout.HOST);
    }

    private void serve(WatchedNode node, boolean asLeader) {
        cluster.addVoter(node.self());
        if (asLeader ? !node.raft().leadership().isSelf() : cluster.leader().isEmpty()) {
            cluster.elect(node.name());
        }
        cluster.require(node.countServers(WIRE) > 0, "GetServers names no server.", WIRE);
    }

    void append(WatchedNode node, boolean isRetry) {
        serve(node, true);
        records += isRetry ? 0 : 1;
        long offset = node.produce(records, "record " + (records - 1), WIRE);
        cluster.require(
                offset == records - 1,
                "The append should return %s, but returns %s.".formatted(records - 1, offset),
                WIRE);
        files(node).requireLog();
        down().forEach(other -> files(other).requireClosedLog(CLOSE + " " + CLEAN_UP));
    }

    void read(WatchedNode node, int offset) {
        serve(node, false);
        String found = node.consume(offset, WIRE);
        cluster.require(
                found.equals("record " + offset), "The read returns `%s`.".formatted(found), WIRE);
        var _ = streams.computeIfAbsent(node, _ -> node.follow(offset, WIRE));
    }

    void stop(WatchedNode node, boolean afterAFailure) {
        String advice = "Return raft.failure(), so that the process of a broken node can end.";
        var failure = node.node().failure();
        cluster.require(!failure.isDone(), "A sound node reports a failure.", advice);
        if (afterAFailure) {
            String reason = "a write has failed after %s records".formatted(records);
            cluster.step("the Raft of %s stops: %s".formatted(node.name(), reason));
            node.raft().fail(reason);
            cluster.requireSoon(
                    () -> failure.getNow("").equals(reason),
                    "The node does not report why its Raft has stopped.",
                    advice);
        }
        node.raft().beforeClose =
                () -> {
                    if (!NodeChecks.soon(() -> Layout.isFree(node.rpcSocket()))) {
                        cluster.step(node.name() + " still accepts calls");
                    }
                };
        node.close(CLOSE);
        running.remove(node);
        requireNothingOpen(node, "after close", CLOSE);
        Future<?> stream = streams.remove(node);
        cluster.requireSoon(
                () -> stream == null || stream.isDone(),
                "A consumer's stream is still open after close.",
                "shutdownNow() cancels the calls of a server.");
        if (cluster.count("still accepts") > 0) {
            throw cluster.stall("Raft was closed below a running server.", CLOSE);
        }
        node.disconnect();
        node.close("Closing a second time must do nothing.");
    }

    private void requireNothingOpen(WatchedNode node, String when, String advice) {
        cluster.require(!node.runsRaft(), "Raft still runs %s.".formatted(when), advice);
        cluster.requireSoon(
                () -> Layout.isFree(node.rpcSocket()),
                "The server still listens %s.".formatted(when),
                advice);
        cluster.requireSoon(
                () -> Layout.isFreeForUdp(node.gossipSocket().getPort()),
                "The Roster still runs %s.".formatted(when),
                advice);
        cluster.require(!files(node).areOpen(), "A file is still open %s.".formatted(when), advice);
        node.requireLogOutlivedRaft();
    }
}
