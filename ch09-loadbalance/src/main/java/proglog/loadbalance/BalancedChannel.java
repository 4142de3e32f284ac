package proglog.loadbalance;

import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import java.util.concurrent.TimeUnit;
import proglog.grpc.HostResolverProvider;
import proglog.grpc.ServerLimits;

/// Opens channels that know the cluster: appends go to its leader, reads to its followers. A call
/// waits while no such server is connected.
public final class BalancedChannel {

    private static final int CONNECT_MILLIS = 2_000;

    private BalancedChannel() {}

    /// A channel to the cluster of which `target`, `proglog:///host:port[,host:port...]`, names at
    /// least one server; it learns the others from there. All are called with `credentials`. It
    /// connects when it is first used; the caller closes it.
    public static ManagedChannel open(String target, ChannelCredentials credentials) {
        return builder(target, credentials).build();
    }

    /// The same, for the caller to change before it is built. `target` may be any that gRPC takes.
    static NettyChannelBuilder builder(String target, ChannelCredentials credentials) {

        return NettyChannelBuilder.forTarget(HostResolverProvider.target(target), credentials)
                .setNameResolverArg(ProglogResolverProvider.CREDENTIALS, credentials)
                .maxInboundMessageSize(ServerLimits.standard().messageBytes())
                // Detects a server that is cut off. Servers allow a ping every 5 s.
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .keepAliveTime(12, TimeUnit.SECONDS)
                .keepAliveTimeout(5, TimeUnit.SECONDS);
    }
}
