package proglog.course.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.course.client.ScriptedServer.State;

/// Stage refresh: the resolver follows the leader.
public abstract class RefreshingChecks extends ResolverChecks {

    private static final Duration OFTEN = Duration.ofMillis(10);
    private static final String AGAIN = "Ask again every config.interval(), and report the result.";
    private static final String MAJORITY =
            "Ask every server that you know, and believe only a leader that more than half of the"
                    + " listed servers name. If the lists differ, report the most frequent one,"
                    + " but count the leader of every response.";

    private WatchedChannel resolve(Duration interval) {
        WatchedChannel channel = start(interval, "a");
        channel.awaitResult("a leads, b, c", "Ask the servers that `a` lists, too.");
        cluster.require(
                channel.results.getFirst().equals("a leads, b, c"),
                "The resolver's first result was [%s].".formatted(channel.results.getFirst()),
                "Ask a newly listed server in the same round, and report when the round has"
                        + " ended.");
        return channel;
    }

    @Test
    void theTimerBeginsNoSecondRound() {
        resolve(OFTEN);
        Stream.of("a", "b", "c")
                .forEach(name -> cluster.server(name).become(State.FROZEN, "freezes"));
        long most = cluster.calls("") + 3;
        cluster.require(
                !Deadline.after(OFTEN.multipliedBy(20)).poll(OFTEN, () -> cluster.calls("") > most),
                "An interval has passed, and the resolver asked a frozen server again.",
                "The timer, too, begins no round while one is under way.");
    }

    @Test
    void noticesAnElectionThatBreaksNoConnection() {
        WatchedChannel channel = resolve(OFTEN);

        cluster.beginElection();
        channel.awaitResult("a, b, c", AGAIN);
        cluster.elect("c");
        channel.awaitResult("a, b, c leads", AGAIN);
        requireRounds(10, "a", AGAIN);
        cluster.require(
                cluster.channels() <= 6,
                "The resolver has opened %s channels.".formatted(cluster.channels()),
                "Keep one channel for each server.");
    }

    private void requireRounds(int rounds, String server, String advice) {
        long enough = cluster.calls("GetServers " + server) + rounds;
        cluster.require(
                WatchedChannel.eventually(() -> cluster.calls("GetServers " + server) >= enough),
                "With an interval of 10 ms, the resolver asks `%s` seldom or never."
                        .formatted(server),
                advice);
    }

    @Test
    void outvotesAnOldListOnAnyServer() {
        WatchedChannel channel = resolve(OFTEN);
        List<ClusterNode> all = ScriptedCluster.NODES;
        for (ClusterNode stale : all) {
            List<ClusterNode> others = all.stream().filter(node -> !node.equals(stale)).toList();
            ClusterNode leader = others.getFirst();
            for (List<ClusterNode> voters : List.of(others, all)) {
                for (Optional<ClusterNode> known :
                        List.of(Optional.of(leader), Optional.<ClusterNode>empty())) {
                    believe(stale, voters.equals(all) ? List.of(stale) : all, Optional.of(stale));
                    believe(leader, voters, Optional.of(leader));
                    believe(others.getLast(), voters, known);
                    requireSteady(channel, text(voters, known));
                }
                // Now the response with the old list makes the majority.
                believe(
                        stale,
                        voters.equals(all) ? List.of(stale, leader) : all,
                        Optional.of(leader));
                requireSteady(channel, text(voters, Optional.of(leader)));
            }
        }
        believe(all.get(1), all, Optional.of(all.get(1)));
        cluster.changeVoters("b");
        channel.awaitResult("b leads", MAJORITY);
        requireRounds(5, "c", "Remember every address that a server has listed.");
    }

    private void believe(ClusterNode node, List<ClusterNode> voters, Optional<ClusterNode> leader) {
        ScriptedServer server = cluster.server(node.name());
        server.raft().list(voters);
        server.learn(server.leadership().term() + 1, leader);
        cluster.step("`%s` now responds with [%s]".formatted(node.name(), text(voters, leader)));
    }

    private static String text(List<ClusterNode> voters, Optional<ClusterNode> leader) {
        return voters.stream()
                .map(node -> node.name() + (leader.equals(Optional.of(node)) ? " leads" : ""))
                .collect(Collectors.joining(", "));
    }

    /// Fails unless the resolver comes to this result and stays with it.
    private void requireSteady(WatchedChannel channel, String expected) {
        requireRounds(3, "a", MAJORITY); // the first may have seen a part of the change
        channel.settle();
        channel.awaitResult(expected, MAJORITY);
        int seen = channel.results.size();
        requireRounds(3, "a", MAJORITY);
        cluster.require(
                channel.results.stream().skip(seen).allMatch(expected::equals),
                "The resolver has reported [%s], and then something else.".formatted(expected),
                MAJORITY);
    }

    @Test
    void restsBetweenRounds() {
        resolve(WatchedClient.AMPLE);
        requireRest();
    }

    @Test
    void restsAfterARoundWithoutALeader() {
        cluster.beginElection();
        start(WatchedClient.AMPLE, "a").awaitResult("a, b, c", MAJORITY);
        requireRest();
    }

    @Test
    void restsAfterARoundWithoutAResponse() {
        cluster.kill("a");
        start(WatchedClient.AMPLE, "a")
                .awaitResult("an error", "Call listener.onError if no server responds.");
        requireRest();
    }

    @Test
    void believesOnlyAMajority() {
        WatchedChannel channel = resolve(OFTEN);

        cluster.server("a").become(State.CUT_OFF, "is cut off, names itself, and omits `c`");
        cluster.server("a").raft().list(ScriptedCluster.NODES.subList(0, 2));
        cluster.elect("c");
        requireSteady(channel, "a, b, c leads");
        cluster.server("a").raft().list(ScriptedCluster.NODES);
        cluster.kill("b");
        cluster.kill("c");
        channel.awaitResult("a, b, c", MAJORITY);
        cluster.step("`a` lists `a` and `b`, and then only itself");
        cluster.server("a").raft().list(ScriptedCluster.NODES.subList(0, 2));
        channel.awaitResult("a, b", MAJORITY);
        cluster.server("a").raft().list(ScriptedCluster.NODES.subList(0, 1));
        channel.awaitResult("a leads", MAJORITY);
    }

    @Test
    void outlivesItsOnlySeedAndAnOutage() throws IOException {
        WatchedChannel channel = resolve(OFTEN);

        cluster.unplug("a");
        cluster.elect("b");
        channel.awaitResult("a, b leads, c", "Remember every address that a server has listed.");
        cluster.kill("b");
        cluster.kill("c");
        channel.awaitResult("an error", "Call listener.onError if no server responds.");
        cluster.restart("b", Optional.empty());
        cluster.restart("c", Optional.empty());
        channel.awaitResult("a, b leads, c", "Go on asking after a round has failed.");
    }

    @Test
    void asksServersThatJoinLater() {
        String advice = "Learn new addresses in every round, and ask them too.";
        cluster.changeVoters("a");
        WatchedChannel channel = start(OFTEN, "a");
        channel.awaitResult("a leads", MAJORITY);

        cluster.changeVoters("a", "b", "c");
        channel.awaitResult("a leads, b, c", advice);
        cluster.server("a").become(State.TIMING_OUT, "freezes");
        cluster.elect("c");
        channel.awaitResult(
                "a, b, c leads", "A call that times out has ended, and the other responses count.");
    }

    @Test
    void asksAtOnceWhenGrpcRefreshes() {
        WatchedChannel channel = resolve(WatchedClient.AMPLE);

        cluster.elect("c");
        cluster.step("gRPC calls refresh");
        for (int i = 0; i < 1000 && !channel.result().contains("c leads"); i++) {
            channel.channel.resetConnectBackoff(); // again, as the first round may just be ending
            channel.settle();
        }
        channel.awaitResult("a, b, c leads", "Begin a round in refresh, unless one is under way.");
    }

    @Test
    void runsOneRoundAtATime() {
        WatchedChannel channel = resolve(WatchedClient.AMPLE);
        Stream.of("a", "b", "c")
                .forEach(name -> cluster.server(name).become(State.FROZEN, "freezes"));
        long before = cluster.calls("");

        for (int i = 0; i < 50; i++) {
            channel.channel.resetConnectBackoff();
            channel.settle();
        }

        WatchedChannel.eventually(() -> cluster.calls("") > before);
        cluster.require(
                cluster.calls("") <= before + 3,
                "gRPC called refresh 50 times, and the resolver asked a frozen server again.",
                "Begin no round while one is under way: an old result could replace a newer one.");
    }
}
