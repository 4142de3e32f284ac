package proglog.course.client;

import io.grpc.NameResolver;
import org.junit.jupiter.api.Test;
import proglog.course.client.ScriptedServer.State;

/// Stage resolver: the resolver tells gRPC the servers and their leader.
public abstract class ResolvingChecks extends ChannelChecks {

    /// The reader's resolver.
    protected abstract NameResolver resolver(ResolverConfig config, NameResolver.Args args);

    private WatchedChannel resolve(String... seeds) {
        ResolverConfig config = cluster.resolverConfig(WatchedClient.AMPLE, seeds);
        return open(args -> resolver(config, args), WatchedChannel::roundRobin, true).resolving();
    }

    @Test
    void reportsEveryServerAndTheLeader() {
        WatchedChannel channel = resolve("b");

        channel.awaitResult(
                "a leads, b, c",
                "Report a group for each server, with config.socketAddress() of its rpc_addr and"
                        + " with IS_LEADER.");
        cluster.requireDeadlines("GetServers");
        channel.channel.shutdownNow();
        channel.settle();
        cluster.require(
                WatchedChannel.eventually(() -> cluster.openChannels() == 0),
                "A channel of the resolver is still open after shutdown.",
                "Shut down every channel that config.connect() has opened.");
    }

    @Test
    void passesOverADeadSeed() {
        cluster.kill("b");

        resolve("b", "c").awaitResult("a leads, b, c", "If a seed's call fails, ask the next.");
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
    }

    @Test
    void reportsAnErrorIfNoSeedResponds() {
        cluster.kill("b");
        cluster.kill("c");

        resolve("b", "c").awaitResult("an error", "Call listener.onError, or calls wait forever.");
    }

    @Test
    void doesNotBlockTheChannel() {
        cluster.server("b").become(State.FROZEN, "freezes");

        resolve("b").settle();
    }
}
