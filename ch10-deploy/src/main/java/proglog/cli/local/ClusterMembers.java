package proglog.cli.local;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.ClusterPlan;
import proglog.cli.node.LocalNode;
import proglog.cli.remote.ServersCommand;
import proglog.grpc.ServerLimits;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogsGrpc;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;
import proglog.v1.Server;

/// The nodes that a local cluster relies on: its voters, and the nodes with replicas. Immutable.
record ClusterMembers(List<Server> voters, ListLogsResponse logs) {

    private static final Duration CALL = Duration.ofSeconds(10);

    /// Asks `node`, as the client `root`.
    static ClusterMembers ask(ClusterDirectory directory, ClusterPlan plan, LocalNode node)
            throws IOException {
        try (MutualTls tls = MutualTls.openClient(TlsFiles.in(directory.certificates(), "root"))) {
            ManagedChannel channel =
                    Grpc.newChannelBuilder(node.address(), tls.client())
                            .maxInboundMessageSize(ServerLimits.standard().messageBytes())
                            .build();
            try {
                return new ClusterMembers(
                        ServersCommand.servers(channel),
                        plan.servesKafka()
                                ? LogsGrpc.newBlockingStub(channel)
                                        .withDeadlineAfter(CALL)
                                        .listLogs(ListLogsRequest.getDefaultInstance())
                                : ListLogsResponse.getDefaultInstance());
            } catch (StatusRuntimeException failure) {
                throw new IOException(
                        "%s did not tell which nodes are in use, so nothing was changed: %s"
                                .formatted(node.name(), failure.getMessage()),
                        failure);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    /// Whether it is certain that the cluster relies on no nodes but those with these `names`.
    boolean areAmong(List<String> names) {
        Stream<String> holders =
                logs.getLogsList().stream()
                        .flatMap(log -> log.getCopiesList().stream())
                        .map(CopyInfo::getNode);
        return voters.stream().anyMatch(Server::getIsLeader)
                && !logs.getIsStale()
                && logs.getHidden() == 0
                && Stream.concat(voters.stream().map(Server::getId), holders)
                        .allMatch(names::contains);
    }
}
