package proglog.course.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.LogUnavailableException;
import proglog.consensus.ConsensusConfig;
import proglog.v1.GetServersRequest;

/// Stage node: one node opens its parts, serves, and closes them.
public abstract class WiringChecks extends NodeChecks {

    private static final String WIRE =
            "Serve a ClusterService on config.rpcSocket(). Its ReplicatedLog and the LogMachine"
                    + " inside the ProducerMachine need the same FileLog.";
    private static final String CLOSE =
            "Close every part once, in the reverse order of opening: server, Raft, log.";

    @Test
    void onlyTheFounderBeginsACluster(@TempDir Path folder) throws IOException {
        WatchedNode a = leader(folder);
        WatchedNode b = next(folder);
        b.start(a);

        cluster.require(
                a.raftConfig().founders().equals(List.of(a.self())),
                "The founder's Raft should begin with itself as the only voter, but begins with %s."
                        .formatted(a.raftConfig().founders()),
                "If config.isFounder(), use withFounders(List.of(config.self())).");
        cluster.require(
                b.raftConfig().founders().isEmpty(),
                "b is no founder, but begins a cluster of its own.",
                "Two founders are two clusters with two logs. Give the others no founders.");
    }

    @Test
    void anyNodeMayBeTheFounder(@TempDir Path folder) throws IOException {
        WatchedNode a = next(folder);
        WatchedNode b = next(folder);
        cluster.step("b is given the address of a, and a is given none");
        b.start(true, a);
        a.start(false);

        cluster.require(
                b.raftConfig().founders().equals(List.of(b.self()))
                        && a.raftConfig().founders().isEmpty(),
                "Only b should begin a cluster, but a begins with the voters %s, and b with %s."
                        .formatted(a.raftConfig().founders(), b.raftConfig().founders()),
                "Only config.isFounder() tells who founds, whatever a node's name and addresses"
                        + " are.");
    }

    @Test
    void servesTheLogOfTheCluster(@TempDir Path folder) throws IOException {
        WatchedNode a = leader(folder);

        int servers =
                a.call(WIRE, stub -> stub.getServers(GetServersRequest.getDefaultInstance()))
                        .getServersCount();
        List<Long> offsets =
                List.of(
                        a.produce(1, "one", WIRE),
                        a.produce(1, "one", WIRE),
                        a.produce(2, "two", WIRE));
        List<String> records = List.of(a.consume(0, WIRE), a.consume(1, WIRE));

        cluster.require(servers == 1, "GetServers names %s servers.".formatted(servers), WIRE);
        cluster.require(
                offsets.equals(List.of(0L, 0L, 1L)) && records.equals(List.of("one", "two")),
                "The appends should return [0, 0, 1] and store [one, two], but return %s and store %s."
                        .formatted(offsets, records),
                WIRE);
    }

    @Test
    void servesWhileManyAppendsWait(@TempDir Path folder) throws Exception {
        WatchedNode a = leader(folder);
        CompletableFuture<Void> commit = a.raft().holdMajority();
        try {
            a.beginManyAppends();
        } finally {
            commit.completeExceptionally(new LogUnavailableException("no majority"));
        }
    }

    @Test
    void listensOnlyAtItsAddress(@TempDir Path folder) throws IOException {
        int port = leader(folder).rpcSocket().getPort();

        // Only a server on all addresses holds this port of another loopback address, too.
        boolean hasSecondAddress = Layout.isFree(new InetSocketAddress("127.0.0.2", 0));
        cluster.require(
                !hasSecondAddress || Layout.isFree(new InetSocketAddress("127.0.0.2", port)),
                "The server listens on all addresses, so the whole network can call it.",
                "Use NettyServerBuilder.forAddress, not forPort.");
    }

    @Test
    void closingStopsAllParts(@TempDir Path folder) throws Exception {
        WatchedNode a = leader(folder);

        a.close(CLOSE);

        cluster.require(!a.runsRaft(), "Raft still runs after close.", CLOSE);
        cluster.require(
                soon(() -> Layout.isFree(a.rpcSocket())),
                "The server still listens after close.",
                CLOSE);
        a.close("Closing a second time must do nothing.");
    }

    @Test
    void closesRaftBeforeTheLog(@TempDir Path folder) throws Exception {
        WatchedNode a = leader(folder);
        WatchedNode b = next(folder);
        b.start(a);
        a.produce(1, "one", WIRE);

        b.close(CLOSE);

        if (b.raft().thrownAtClose() != null) {
            throw cluster.story(
                    "Raft applied a last command on b, and found the log closed.",
                    CLOSE,
                    b.raft().thrownAtClose());
        }
    }

    @Test
    void keepsItsFilesInItsFolder(@TempDir Path folder) throws Exception {
        String advice =
                "Give the FileLog and Raft a directory each below config.folder(), the same at"
                        + " every start.";
        WatchedNode a = leader(folder);
        a.produce(1, "one", WIRE);
        a.close(CLOSE);
        ConsensusConfig first = a.raftConfig();
        boolean isOwnFolder = isEmpty(first.directory()); // the fake has written nothing
        List<Path> logs = subfolders(a);

        a.start();

        cluster.require(
                first.directory().startsWith(a.folder())
                        && first.directory().equals(a.raftConfig().directory()),
                "Raft's files are in %s, and after a restart in %s. A Raft without its files forgets its vote."
                        .formatted(first.directory(), a.raftConfig().directory()),
                advice);
        cluster.require(isOwnFolder, "Raft shares its directory with other files.", advice);
        cluster.require(!isEmpty(a.folder()), "The node's directory has no log.", advice);
        cluster.require(
                logs.stream().anyMatch(log -> !log.equals(first.directory())),
                "The log has no directory of its own.",
                advice);
        cluster.require(
                logs.equals(subfolders(a)), "The restart has made a new directory.", advice);
        cluster.require(a.consume(0, advice).equals("one"), "The record has changed.", advice);
    }

    private static List<Path> subfolders(WatchedNode node) throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(node.folder()))) {
            return files.filter(Files::isDirectory).sorted().toList();
        }
    }

    private static boolean isEmpty(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return true;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.noneMatch(Files::isRegularFile);
        }
    }

    @Test
    void aFailedStartLeavesNothingOpen(@TempDir Path folder) throws IOException {
        String advice = "If a part fails to start, close those that have, and throw the failure.";
        WatchedNode a = next(folder);

        try (ServerSocket taken = new ServerSocket()) {
            taken.bind(a.rpcSocket());
            cluster.step("another program listens on a's port");
            a.start();
            throw cluster.story("The start has returned, but a cannot listen.", advice, null);
        } catch (IOException failure) {
            cluster.step("the start throws " + failure);
        }

        cluster.require(!a.runsRaft(), "Raft still runs after the failed start.", advice);
        cluster.require(!a.hasOpenFiles(), "The log is open after the failed start.", advice);
    }

    @Test
    void closesTheServerFirstAndTheLogLast(@TempDir Path folder) throws Exception {
        WatchedNode a = leader(folder);
        a.produce(1, "one", WIRE);
        a.raft().beforeClose =
                () -> {
                    if (!soon(() -> Layout.isFree(a.rpcSocket()))) {
                        cluster.step("a still accepts calls");
                    }
                };

        a.close(CLOSE);

        cluster.require(
                cluster.count("still accepts") == 0,
                "Raft was closed below a running server.",
                CLOSE);
        cluster.require(!a.hasOpenFiles(), "The log is still open after close.", CLOSE);
    }

    @Test
    void aRaftThatCannotStartLeavesNoLogOpen(@TempDir Path folder) throws Exception {
        String advice = "Clean up after a RuntimeException as after an IOException, and throw it.";
        WatchedNode a = leader(folder);
        a.produce(1, "one", WIRE);
        a.close(CLOSE);
        a.isRaftBroken = true;

        try {
            a.start();
            throw cluster.story("The start has returned, but Raft has thrown.", advice, null);
        } catch (IOException | IllegalStateException failure) {
            cluster.step("the start throws " + failure);
            cluster.require(
                    (failure + " " + failure.getCause()).contains("corrupt"),
                    "The start has thrown another exception, which hides the reason.",
                    advice);
        }

        cluster.require(!a.hasOpenFiles(), "The log is open after the failed start.", advice);
    }

    @Test
    void tellsWhenRaftHasStopped(@TempDir Path folder) throws IOException {
        String advice = "Return raft.failure(), so that the process of a broken node can end.";
        WatchedNode a = leader(folder);
        cluster.require(!a.node().failure().isDone(), "A sound node reports a failure.", advice);

        cluster.step("a's disk fails, and its Raft stops");
        a.raft().fail("the disk has failed");

        cluster.require(
                soon(() -> a.node().failure().getNow("").equals("the disk has failed")),
                "The node does not report why its Raft has stopped.",
                advice);
    }
}
