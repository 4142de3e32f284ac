package proglog.course.client;

import io.grpc.NameResolver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import proglog.Deadline;

/// What the checks of the reader's resolver share. Each one that passes ends with the rules that
/// hold whatever has happened: calls have deadlines, and a shutdown leaves nothing behind.
abstract class ResolverChecks extends ChannelChecks {

    private final List<WatchedChannel> resolving = new ArrayList<>();

    @RegisterExtension
    final AfterTestExecutionCallback ending =
            check -> {
                if (check.getExecutionException().isEmpty()) {
                    resolving.forEach(this::shutDown);
                }
            };

    /// The reader's resolver.
    protected abstract NameResolver resolver(ResolverConfig config, NameResolver.Args args);

    final WatchedChannel start(Duration interval, String... seeds) {
        ResolverConfig config = cluster.resolverConfig(interval, seeds);
        resolving.add(open(args -> resolver(config, args), WatchedChannel::roundRobin, true));
        return resolving.getLast().resolving();
    }

    /// Fails if the resolver goes on asking, although its interval is far from over.
    final void requireRest() {
        long before = cluster.calls("");
        long begun = System.nanoTime();
        Deadline.after(Duration.ofMillis(250))
                .poll(Duration.ofMillis(5), () -> cluster.calls("") > before + 30);
        long calls = cluster.calls("") - before;
        // After an error gRPC itself asks for a round, about once a second.
        long rounds = 1 + (System.nanoTime() - begun) / 500_000_000;
        cluster.require(
                calls <= rounds * ScriptedCluster.NODES.size(),
                "The resolver has reported, and then made %s more calls that were not due."
                        .formatted(calls),
                "Ask again only in refresh, or when config.interval() has passed, here an hour.");
    }

    private void shutDown(WatchedChannel channel) {
        cluster.requireDeadlines("GetServers");
        cluster.step("the channel is shut down");
        channel.channel.shutdownNow();
        channel.settle();
        cluster.require(
                WatchedChannel.eventually(() -> cluster.openChannels() == 0),
                "A channel of the resolver is still open after shutdown.",
                "Shut down every channel that config.connect() has opened, and open none"
                        + " afterwards.");
        cluster.require(
                channel.slowTimers() == 0,
                "The resolver's timer is still set after shutdown.",
                "Cancel it.");
    }
}
