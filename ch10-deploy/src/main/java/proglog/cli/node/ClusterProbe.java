package proglog.cli.node;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;
import proglog.v1.GetServersRequest;
import proglog.v1.LogGrpc;
import proglog.v1.Server;

/// Asks the nodes of a local cluster for their leader. Not thread-safe.
public final class ClusterProbe implements AutoCloseable {

    private static final long TIMEOUT_SECONDS = 2;

    private final ChannelCredentials credentials;
    private final Map<LocalNode, ManagedChannel> channels = new HashMap<>();

    private ClusterProbe(ChannelCredentials credentials) {
        this.credentials = credentials;
    }

    /// Connects as the client `root`.
    public static ClusterProbe open(ClusterDirectory directory) throws IOException {
        try (MutualTls tls = MutualTls.openClient(TlsFiles.in(directory.certificates(), "root"))) {
            return new ClusterProbe(tls.client());
        }
    }

    /// The leader, once `node` knows it and at least `voters` voters, itself included.
    public Optional<String> leader(LocalNode node, int voters) {
        return leader(servers(node), node.name(), voters);
    }

    // A node that has just started knows the addresses of the others before it has read their names
    // from its log.
    static Optional<String> leader(List<Server> servers, String self, int voters) {
        boolean takesPart = servers.stream().anyMatch(each -> each.getId().equals(self));
        boolean knowsAll = servers.stream().noneMatch(each -> each.getRpcAddr().isEmpty());
        return takesPart && knowsAll && servers.size() >= voters
                ? servers.stream().filter(Server::getIsLeader).findAny().map(Server::getId)
                : Optional.empty();
    }

    private List<Server> servers(LocalNode node) {
        ManagedChannel channel =
                channels.computeIfAbsent(
                        node, one -> Grpc.newChannelBuilder(one.address(), credentials).build());
        channel.resetConnectBackoff(); // the node may have started since the last attempt
        try {
            return LogGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .getServers(GetServersRequest.getDefaultInstance())
                    .getServersList();
        } catch (StatusRuntimeException _) {
            return List.of(); // not reachable yet
        }
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
