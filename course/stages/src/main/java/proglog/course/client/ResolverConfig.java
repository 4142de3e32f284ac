package proglog.course.client;

import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/// What the reader's name resolver is given. Immutable.
///
/// @param seeds the addresses of one or more servers, as `host:port`
/// @param connect opens a new channel to one server; the resolver shuts it down
/// @param socketAddress turns `host:port` into an address to which gRPC can connect
/// @param timeout the longest wait for the response to one call
/// @param interval how often the resolver asks again
public record ResolverConfig(
        List<String> seeds,
        Function<String, ManagedChannel> connect,
        Function<String, SocketAddress> socketAddress,
        Duration timeout,
        Duration interval) {

    /// Whether a server is the leader. The resolver sets it on every server for the balancer.
    public static final Attributes.Key<Boolean> IS_LEADER = Attributes.Key.create("is-leader");

    public ResolverConfig {
        seeds = List.copyOf(seeds);
    }
}
