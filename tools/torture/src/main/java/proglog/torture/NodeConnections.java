package proglog.torture;

import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import proglog.grpc.RemoteLog;
import proglog.logs.v1.DescribeLogRequest;
import proglog.logs.v1.LogsGrpc;
import proglog.v1.GetOffsetsRequest;
import proglog.v1.GetServersRequest;
import proglog.v1.LogGrpc;
import proglog.v1.Server;

/// gRPC channels to all nodes, which reconnect by themselves. For many threads.
final class NodeConnections implements AutoCloseable {

    private static final int KEEP_ALIVE_SECONDS = 20;
    private static final int TIMEOUT_SECONDS = 2;

    private final List<ManagedChannel> channels; // by node number minus 1

    private NodeConnections(List<ManagedChannel> channels) {
        this.channels = channels;
    }

    /// Connects to `nodes` with the client certificate in `credentials`.
    static NodeConnections open(List<TortureNode> nodes, ChannelCredentials credentials) {
        List<ManagedChannel> channels = new ArrayList<>();
        for (TortureNode node : nodes) {
            channels.add(
                    Grpc.newChannelBuilderForAddress(node.host(), node.port(), credentials)
                            .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                            .maxInboundMessageSize(Integer.MAX_VALUE)
                            .build());
        }
        return new NodeConnections(List.copyOf(channels));
    }

    /// The number of nodes.
    int count() {
        return channels.size();
    }

    /// The channel to the node with this number.
    Channel channel(int node) {
        return channels.get(node - 1);
    }

    /// The log on the node with this number.
    RemoteLog log(int node) {
        return new RemoteLog(channels.get(node - 1));
    }

    /// The log on the node with this number; `trailers` records which leader answers.
    RemoteLog log(int node, LeaderTrailers trailers) {
        return new RemoteLog(ClientInterceptors.intercept(channels.get(node - 1), trailers));
    }

    /// Reconnects now instead of waiting for the backoff.
    void retry(int node) {
        channels.get(node - 1).resetConnectBackoff();
    }

    /// The voters, as known to the node with this number; empty if it does not answer.
    Optional<List<Server>> servers(int node) {
        retry(node);
        try {
            return Optional.of(
                    LogGrpc.newBlockingStub(channels.get(node - 1))
                            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                            .getServers(GetServersRequest.getDefaultInstance())
                            .getServersList());
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    /// Whether the node with this number lets the client ask for the log `name`, which does not
    /// exist.
    boolean permitsAskingFor(int node, String name) {
        try {
            var _ =
                    LogsGrpc.newBlockingStub(channels.get(node - 1))
                            .withInterceptors(naming(name))
                            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                            .describeLog(DescribeLogRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException refused) {
            return refused.getStatus().getCode() == Status.Code.NOT_FOUND;
        }
    }

    /// Makes a call one for the partition `name`.
    static ClientInterceptor naming(String name) {
        Metadata log = new Metadata();
        log.put(Metadata.Key.of("proglog-log", Metadata.ASCII_STRING_MARSHALLER), name);
        return MetadataUtils.newAttachHeadersInterceptor(log);
    }

    /// One past the highest offset on the node with this number; empty if it does not answer.
    Optional<Long> next(int node) {
        retry(node);
        try {
            return Optional.of(
                    LogGrpc.newBlockingStub(channels.get(node - 1))
                            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                            .getOffsets(GetOffsetsRequest.getDefaultInstance())
                            .getNext());
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
