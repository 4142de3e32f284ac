package mylog.client;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import mylog.v1.GetServersRequest;
import mylog.v1.GetServersResponse;
import mylog.v1.LogGrpc;
import mylog.v1.Server;
import org.jspecify.annotations.Nullable;
import proglog.course.client.ResolverConfig;

/// Tells a channel the servers of a cluster, and the leader that most of them name. It asks all
/// servers in rounds. All its methods run in gRPC's synchronization context.
public final class ClusterResolver extends NameResolver {

    private final ResolverConfig config;
    private final Args args;
    private final Map<String, ManagedChannel> channels = new LinkedHashMap<>(); // by address
    private final List<GetServersResponse> responses = new ArrayList<>(); // of this round
    private int pending; // calls of this round
    private @Nullable Listener2 listener; // from start to shutdown
    private SynchronizationContext.@Nullable ScheduledHandle timer;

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
        this.listener = listener;
        timer =
                args.getSynchronizationContext()
                        .scheduleWithFixedDelay(
                                this::refresh,
                                config.interval(),
                                config.interval(),
                                args.getScheduledExecutorService());
        config.seeds().forEach(this::meet);
    }

    @Override
    public void refresh() {
        if (pending == 0) {
            responses.clear();
            channels.values().forEach(this::ask);
        }
    }

    // A server that is new joins the round that is under way.
    private void meet(String address) {
        if (!channels.containsKey(address)) {
            ask(channels.computeIfAbsent(address, config.connect()));
        }
    }

    private void ask(ManagedChannel server) {
        pending++;
        var call =
                LogGrpc.newFutureStub(server)
                        .withDeadlineAfter(config.timeout())
                        .getServers(GetServersRequest.getDefaultInstance());
        call.addListener(() -> ended(call), args.getSynchronizationContext());
    }

    private void ended(Future<GetServersResponse> call) {
        Listener2 channel = listener;
        if (channel == null) {
            return;
        }
        // A server that has not joined yet lists nobody.
        if (call.state() == Future.State.SUCCESS && !call.resultNow().getServersList().isEmpty()) {
            responses.add(call.resultNow());
            call.resultNow().getServersList().forEach(server -> meet(server.getRpcAddr()));
        }
        if (--pending > 0) {
            return;
        }
        if (responses.isEmpty()) {
            channel.onError(Status.UNAVAILABLE.withDescription("no server responds"));
        } else {
            channel.onResult(result());
        }
    }

    private ResolutionResult result() {
        // After a change of the members, the server that is cut off is the one that differs.
        List<List<String>> lists = responses.stream().map(ClusterResolver::ids).toList();
        List<Server> servers =
                Collections.max(
                                responses,
                                Comparator.comparingInt(
                                        one -> Collections.frequency(lists, ids(one))))
                        .getServersList();
        List<EquivalentAddressGroup> groups =
                servers.stream()
                        .map(server -> group(server, votes(server) > servers.size() / 2))
                        .toList();
        return ResolutionResult.newBuilder()
                .setAddressesOrError(StatusOr.fromValue(groups))
                .build();
    }

    private static List<String> ids(GetServersResponse response) {
        return response.getServersList().stream().map(Server::getId).toList();
    }

    private long votes(Server candidate) {
        return responses.stream()
                .flatMap(response -> response.getServersList().stream())
                .filter(server -> server.getIsLeader() && server.getId().equals(candidate.getId()))
                .count();
    }

    private EquivalentAddressGroup group(Server server, boolean isLeader) {
        return new EquivalentAddressGroup(
                config.socketAddress().apply(server.getRpcAddr()),
                Attributes.newBuilder().set(ResolverConfig.IS_LEADER, isLeader).build());
    }

    @Override
    public void shutdown() {
        listener = null;
        if (timer != null) {
            timer.cancel();
        }
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
