package proglog.course.client;

import org.junit.jupiter.api.Test;
import proglog.course.client.ScriptedServer.State;

/// Stage resolver: the resolver tells gRPC the servers and their leader.
public abstract class ResolvingChecks extends ResolverChecks {

    private WatchedChannel resolve(String... seeds) {
        return start(WatchedClient.AMPLE, seeds);
    }

    @Test
    void reportsEveryServerAndTheLeader() {
        WatchedChannel channel = resolve("b");

        channel.awaitResult(
                "a leads, b, c",
                "Report a group for each server, with config.socketAddress() of its rpc_addr and"
                        + " with IS_LEADER.");
        requireRest();
    }

    @Test
    void passesOverADeadSeed() {

        cluster.server("b").become(State.CLOSING, "closes each connection");

        resolve("b", "d", "c")
                .awaitResult(
                        "a leads, b, c",
                        "If a seed's call fails, ask the next, whatever its status: after"
                                + " DEADLINE_EXCEEDED, too.");
    }

    @Test
    void passesOverASeedThatTimesOut() {
        cluster.server("b").become(State.TIMING_OUT, "freezes");

        resolve("b", "c")
                .awaitResult("a leads, b, c", "Ask the next seed after DEADLINE_EXCEEDED, too.");
    }

    @Test
    void reportsTheServersDuringAnElection() {
        cluster.beginElection();

        resolve("b").awaitResult("a, b, c", "Reads need no leader, so report the servers.");
        requireRest();
    }

    @Test
    void reportsAnErrorIfNoSeedResponds() {
        cluster.kill("b");
        cluster.kill("c");

        resolve("b", "c").awaitResult("an error", "Call listener.onError, or calls wait forever.");
        requireRest();
    }

    @Test
    void doesNotBlockTheChannel() {
        cluster.server("b").become(State.FROZEN, "freezes");

        resolve("b", "c").settle();
    }

    @Test
    void doesNotBlockTheChannelForALaterSeed() {
        cluster.kill("b");
        cluster.server("c").become(State.FROZEN, "freezes");
        WatchedChannel channel = resolve("b", "c");
        WatchedChannel.eventually(() -> cluster.calls("GetServers c") > 0);
        channel.settle();
    }
}
