package mylog.client;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import mylog.v1.GetServersRequest;
import mylog.v1.GetServersResponse;
import mylog.v1.LogGrpc;
import mylog.v1.Server;
import proglog.course.client.ResolverConfig;

/// Tells a channel the servers of a cluster and their leader, once. All its methods run in gRPC's
/// synchronization context.
public final class ClusterResolver extends NameResolver {

    private final ResolverConfig config;
    private final Args args;
    private final List<ManagedChannel> channels = new ArrayList<>();
    private boolean isShutDown;

    public ClusterResolver(ResolverConfig config, Args args) {
        this.config = config;
        this.args = args;
    }

    /// The name that TLS would expect in the servers' certificates.
    @Override
    public String getServiceAuthority() {
        return "localhost";
    }

    @Override
    public void start(Listener2 listener) {
        ask(0, listener);
    }

    private void ask(int seed, Listener2 listener) {
        channels.add(config.connect().apply(config.seeds().get(seed)));
        var call =
                LogGrpc.newFutureStub(channels.getLast())
                        .withDeadlineAfter(config.timeout())
                        .getServers(GetServersRequest.getDefaultInstance());
        call.addListener(() -> ended(call, seed, listener), args.getSynchronizationContext());
    }

    private void ended(Future<GetServersResponse> call, int seed, Listener2 listener) {
        if (isShutDown) {
            return;
        }
        // A server that has not joined yet lists nobody.
        if (call.state() == Future.State.SUCCESS && !call.resultNow().getServersList().isEmpty()) {
            List<EquivalentAddressGroup> groups =
                    call.resultNow().getServersList().stream()
                            .map(server -> group(server, server.getIsLeader()))
                            .toList();
            listener.onResult(
                    ResolutionResult.newBuilder()
                            .setAddressesOrError(StatusOr.fromValue(groups))
                            .build());
        } else if (seed + 1 < config.seeds().size()) {
            ask(seed + 1, listener);
        } else {
            listener.onError(Status.UNAVAILABLE.withDescription("no seed responds"));
        }
    }

    private EquivalentAddressGroup group(Server server, boolean isLeader) {
        return new EquivalentAddressGroup(
                config.socketAddress().apply(server.getRpcAddr()),
                Attributes.newBuilder().set(ResolverConfig.IS_LEADER, isLeader).build());
    }

    @Override
    public void shutdown() {
        isShutDown = true;
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
