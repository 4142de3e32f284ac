package proglog.course.client;

import io.grpc.NameResolver;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.course.client.ScriptedServer.State;

/// Stage refresh: the resolver follows the leader.
public abstract class RefreshingChecks extends ChannelChecks {

    private static final Duration OFTEN = Duration.ofMillis(10);
    private static final String AGAIN = "Ask again every config.interval(), and report the result.";
    private static final String MAJORITY =
            "Ask every server that you know, and believe only a leader that more than half of the"
                    + " listed servers name. If the lists differ, report the most frequent one.";

    /// The reader's resolver.
    protected abstract NameResolver resolver(ResolverConfig config, NameResolver.Args args);

    private WatchedChannel resolve(Duration interval) {
        ResolverConfig config = cluster.resolverConfig(interval, "a");
        var channel = open(args -> resolver(config, args), WatchedChannel::roundRobin, true);
        channel.resolving().awaitResult("a leads, b, c", "Ask the servers that a lists, too.");
        return channel;
    }

    @Test
    void noticesAnElectionThatBreaksNoConnection() {
        WatchedChannel channel = resolve(OFTEN);

        cluster.beginElection();
        channel.awaitResult("a, b, c", AGAIN);
        cluster.elect("c");
        channel.awaitResult("a, b, c leads", AGAIN);
        cluster.requireDeadlines("GetServers");
        cluster.require(
                cluster.openChannels() <= 6,
                "The resolver has %s open channels.".formatted(cluster.openChannels()),
                "Keep one channel for each server.");
    }

    @Test
    void believesOnlyAMajority() {
        WatchedChannel channel = resolve(OFTEN);

        cluster.server("a").become(State.CUT_OFF, "is cut off, names itself, and omits c");
        cluster.server("a").raft().list(ScriptedCluster.NODES.subList(0, 2));
        cluster.elect("c");
        channel.awaitResult("a, b, c leads", MAJORITY);
        int seen = channel.results.size();
        long calls = cluster.calls("");
        WatchedChannel.eventually(() -> cluster.calls("") > calls + 12);
        cluster.require(
                channel.results.stream().skip(seen).allMatch("a, b, c leads"::equals),
                "The resolver has reported c as the leader, and then something else.",
                MAJORITY);
        cluster.server("a").raft().list(ScriptedCluster.NODES);
        cluster.kill("b");
        cluster.kill("c");
        channel.awaitResult("a, b, c", MAJORITY);
        cluster.step("a lists a and b, and then only itself");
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
        ResolverConfig config = cluster.resolverConfig(OFTEN, "a");
        var channel = open(args -> resolver(config, args), WatchedChannel::roundRobin, true);
        channel.resolving().awaitResult("a leads", MAJORITY);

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
        channel.channel.shutdownNow();
        channel.settle();
        cluster.require(
                channel.slowTimers() == 0,
                "The resolver's timer is still set after shutdown.",
                "Cancel it.");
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
}
