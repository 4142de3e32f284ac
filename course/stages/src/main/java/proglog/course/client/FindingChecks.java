package proglog.course.client;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import proglog.course.client.ScriptedServer.State;
import proglog.v1.GetServersRequest;
import proglog.v1.Server;

/// Stage find-leader: servers say who leads, and the client appends at the leader.
public abstract class FindingChecks extends ClientChecks {

    private static final String ASK =
            "Ask the servers of config.seeds() in turn, until one names a leader.";

    /// The reader's server.
    protected abstract Wiring server();

    @Test
    void everyServerNamesTheServersAndTheLeader() throws IOException {
        ScriptedCluster cluster = cluster(server(), "b");

        requireServers(cluster, "b", "a a:8400, b b:8400 leads, c c:8400");
        requireServers(cluster, "a", "a a:8400, b b:8400 leads, c c:8400");
        cluster.beginElection();
        requireServers(cluster, "a", "a a:8400, b b:8400, c c:8400");
        cluster.elect("c");
        requireServers(cluster, "a", "a a:8400, b b:8400, c c:8400 leads");
        cluster.changeVoters("a", "c");
        requireServers(cluster, "a", "a a:8400, c c:8400 leads");
        cluster.changeVoters("a", "b", "c");
        requireServers(cluster, "a", "a a:8400, b b:8400, c c:8400 leads");
    }

    private static void requireServers(ScriptedCluster cluster, String asked, String expected) {
        String advice =
                "Override getServers. List raft.nodes() with name and rpcAddress, and mark the one"
                        + " that raft.leadership() names at this moment, if any. Both change.";
        List<Server> servers =
                cluster.withinRounds(
                                asked,
                                0,
                                "Tell what this server knows, without asking the others.",
                                () ->
                                        new DirectCalls(cluster)
                                                .call(
                                                        asked,
                                                        advice,
                                                        to ->
                                                                to.getServers(
                                                                        GetServersRequest
                                                                                .getDefaultInstance())))
                        .getServersList();
        String found =
                String.join(", ", servers.stream().map(FindingChecks::text).sorted().toList());
        cluster.require(
                found.equals(expected),
                "GetServers should return [%s], but returns [%s].".formatted(expected, found),
                advice);
    }

    private static String text(Server server) {
        return server.getId() + " " + server.getRpcAddr() + (server.getIsLeader() ? " leads" : "");
    }

    @Test
    void theClientAppendsAtALeaderThatIsNoSeed() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "c");
        long first = cluster.lengthen();
        String advice = "Call GetServers on a known server, then Produce at the leader's rpc_addr.";

        try (WatchedClient client = connect(cluster, "a")) {
            List<Long> offsets =
                    List.of(client.append(advice, "one", "two"), client.append(advice, "three"));

            cluster.requireLog("c", List.of("one", "two", "three"), "Send all values, in order.");
            cluster.require(
                    offsets.equals(List.of(first, first + 2)),
                    "The appends should return [%s, %s], but return %s."
                            .formatted(first, first + 2, offsets),
                    "Return the offset in the server's response, a long.");
            cluster.require(
                    cluster.calls("Produce") == 2,
                    "Two appends made %s calls of Produce.".formatted(cluster.calls("Produce")),
                    "An append is one Produce with all its values, so that they stay together.");
        }
    }

    @Test
    void theClientPassesOverADeadSeed() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "c");
        cluster.kill("a");

        try (WatchedClient client = connect(cluster, "a", "b")) {
            client.append(ASK, "one");
        }

        cluster.requireLog("c", List.of("one"), ASK);
    }

    @Test
    void theClientPassesOverSeedsThatRejectConnections() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "c");
        cluster.unplug("a");
        cluster.unplug("b");
        try (WatchedClient client =
                connect(cluster, Duration.ofSeconds(3), WatchedClient.AMPLE, "a", "b", "c")) {
            client.append(ASK, "one");
        }
    }

    @Test
    void theClientPassesOverASeedThatKnowsNoLeader() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "a");
        cluster.beginElection();
        cluster.server("a").become(State.CUT_OFF, "is cut off from the other servers");
        cluster.elect("c");

        try (WatchedClient client = connect(cluster, "a", "b")) {
            client.append(ASK, "one");
        }

        cluster.requireLog("c", List.of("one"), ASK);
    }

    @Test
    void theClientPassesOverAServerThatHasNotJoinedYet() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "c");
        cluster.changeVoters("b", "c");
        cluster.server("a").raft().list(List.of());
        cluster.step("`a` is new, and lists no servers yet");

        try (WatchedClient client = connect(cluster, "a", "b")) {
            client.append(ASK, "one");
        }

        cluster.requireLog("c", List.of("one"), ASK);
    }

    @Test
    void theClientRemembersTheLeader() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "b");

        try (WatchedClient client = connect(cluster, "a")) {
            client.append(ASK, "first");
            client.appendCheaply(100);
        }
    }

    @Test
    void theClientSendsAnyBytes() throws Exception {
        List<ByteString> sent = new CopyOnWriteArrayList<>();
        ScriptedCluster cluster =
                cluster(GivenService.wiring(request -> sent.addAll(request.getValuesList())), "a");
        String advice = "A value is any bytes, or none. Send each with ByteString.copyFrom(value).";

        try (WatchedClient client = connect(cluster, "a")) {
            client.append(advice, "", "\u00ff\u00c3");
        }

        var expected = List.of(ByteString.EMPTY, ByteString.fromHex("ffc3"));
        cluster.require(sent.equals(expected), "The server got the values " + sent, advice);
    }

    @Test
    void anAppendOfAnySizeIsOneRequest() throws Exception {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        ScriptedCluster cluster =
                cluster(GivenService.wiring(request -> sizes.add(request.getValuesCount())), "a");
        String advice = "An append is one Produce, with everything in the request's values.";
        try (WatchedClient client = connect(cluster, "a")) {
            client.append(advice, "one");
            client.append(
                    advice, Collections.nCopies(12_000, "x".repeat(100)).toArray(String[]::new));
        }
        cluster.require(
                sizes.equals(List.of(1, 12_000)),
                "The first requests had %s values.".formatted(sizes.stream().limit(5).toList()),
                advice);
    }
}
