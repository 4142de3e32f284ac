package proglog.discovery;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import proglog.CommitLog;
import proglog.LogUnavailableException;
import proglog.grpc.HostResolverProvider;
import proglog.grpc.RemoteLog;
import proglog.grpc.ServerLimits;

/// Opens the logs of other members, at the addresses in their tag [Member#RPC]. Thread-safe.
final class PeerLogs implements Function<Member, CommitLog>, AutoCloseable {

    private final ChannelCredentials credentials;
    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();

    PeerLogs(ChannelCredentials credentials) {
        this.credentials = credentials;
    }

    @Override
    public CommitLog apply(Member member) {
        String address = member.tags().get(Member.RPC);
        if (address == null) {
            throw new LogUnavailableException(
                    "%s has no tag with the address of its log".formatted(member.name()));
        }
        return new RemoteLog(channels.computeIfAbsent(address, this::open));
    }

    private ManagedChannel open(String address) {
        return Grpc.newChannelBuilder(HostResolverProvider.target(address), credentials)
                .maxInboundMessageSize(ServerLimits.standard().messageBytes())
                // Detects a node that is cut off. Servers allow a ping every 5 s.
                .keepAliveTime(12, TimeUnit.SECONDS)
                // The JVM's proxy settings are for the web, not for nodes.
                .proxyDetector(_ -> null)
                .build();
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
