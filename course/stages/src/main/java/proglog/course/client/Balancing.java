package proglog.course.client;

import io.grpc.LoadBalancer;
import io.grpc.NameResolver;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import proglog.course.ReadersClass;
import proglog.course.client.ScriptedServer.State;
import proglog.v1.GetOffsetsResponse;

/// The second part of `./learn run 9`: calls on one channel with the reader's resolver and
/// balancer, while a follower dies, another lags, and the leader changes.
///
/// It finds the reader's classes by their names, so that `Main` compiles without them.
record Balancing(ScriptedCluster cluster, WatchedChannel channel) {

    /// Shows nothing until the resolver is written. gRPC's `round_robin` stands in for the
    /// balancer.
    static void show(Wiring server) throws IOException {
        try (ScriptedCluster cluster = ScriptedCluster.start(server)) {
            cluster.elect("a");
            ResolverConfig config = cluster.resolverConfig(Duration.ofMillis(50), "b");
            Function<NameResolver.Args, NameResolver> resolver =
                    args ->
                            new ReadersClass("client.ClusterResolver")
                                    .create(NameResolver.class, config, args);
            try (var channel = new WatchedChannel(cluster, resolver, Balancing::balancer, true)) {
                new Balancing(cluster, channel).run();
            } catch (UnsupportedOperationException _) {
                // Stage resolver is not written yet, so there is nothing to show.
            }
        }
    }

    private static LoadBalancer balancer(LoadBalancer.Helper helper) {
        try {
            LoadBalancer own =
                    new ReadersClass("client.RoleBalancer").create(LoadBalancer.class, helper);
            System.out.println("\na channel with your resolver and your balancer");
            return own;
        } catch (UnsupportedOperationException _) {
            System.out.println("\na channel with your resolver and gRPC's round_robin");
            return WatchedChannel.roundRobin(helper);
        }
    }

    private void run() throws IOException {
        channel.resolving();
        hear("a leads");
        calls("Produce");
        calls("Consume");
        System.out.println("  `b` falls behind, and the client appends");
        cluster.server("b").become(State.LAGGING, "falls behind");
        Stream.of(1, 2, 3).forEach(_ -> channel.call("Produce"));
        calls("GetOffsets");
        System.out.println("  `c` dies");
        cluster.unplug("c");
        channel.settle();
        calls("Consume");
        System.out.println("  `c` restarts, and `b` becomes the leader");
        cluster.restart("c", Optional.empty());
        cluster.listen("c");
        cluster.elect("b");
        channel.channel.resetConnectBackoff();
        hear("b leads");
        calls("Produce");
    }

    private void hear(String leader) {
        WatchedChannel.eventually(() -> channel.result().contains(leader));
        channel.settle();
        System.out.println("  the resolver's last result is [%s]".formatted(channel.result()));
    }

    private void calls(String method) {
        Map<String, Integer> outcomes = new TreeMap<>();
        for (int i = 0; i < 6; i++) {
            var call = channel.call(method);
            String end =
                    call.response instanceof GetOffsetsResponse offsets
                            ? " (next is %s)".formatted(offsets.getNext())
                            : call.end.isDone() ? " (%s)".formatted(call.end.join()) : "";
            outcomes.merge(call.server() + end, 1, Integer::sum);
        }
        var counts =
                outcomes.entrySet().stream().map(one -> one.getValue() + " to " + one.getKey());
        System.out.println(method + ": " + String.join(", ", counts.toList()));
    }
}
