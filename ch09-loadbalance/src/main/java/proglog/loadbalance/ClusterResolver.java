package proglog.loadbalance;

import io.grpc.ChannelCredentials;
import io.grpc.NameResolver;
import io.grpc.NameResolver.ResolutionResult;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import proglog.grpc.Reasons;
import proglog.grpc.ServerInfo;

/// Finds the servers of a cluster and its leader. It watches every server, and tells gRPC whenever
/// the best of their responses changes. When no server responds, the last result stays valid. gRPC
/// calls the resolver in its synchronization context only.
final class ClusterResolver extends NameResolver implements ServerWatch.Listener {

    private final List<String> seeds;
    private final ChannelCredentials credentials;
    private final Args args;
    private final RandomGenerator random;
    private final Map<String, ServerWatch> watches = new LinkedHashMap<>(); // by address
    private final ClusterViews views = new ClusterViews();
    private final Set<String> failed = new HashSet<>(); // servers, before the first response
    private List<ServerInfo> known = List.of(); // what gRPC was told last
    private Optional<Status.Code> error = Optional.empty(); // told to gRPC before any response
    private boolean isRefused; // a TLS handshake, before the first response
    private Optional<Listener2> listener = Optional.empty(); // set once, by start

    /// @param seeds the servers to ask first: host:port
    ClusterResolver(
            List<String> seeds, ChannelCredentials credentials, Args args, RandomGenerator random) {
        this.seeds = seeds;
        this.credentials = credentials;
        this.args = args;
        this.random = random;
    }

    /// The name that gRPC shows. The certificate of each server is checked against its own host.
    @Override
    public String getServiceAuthority() {
        return seeds.getFirst();
    }

    @Override
    public void start(Listener2 listener) {
        this.listener = Optional.of(listener);
        seeds.forEach(this::watch);
    }

    /// gRPC calls this when a connection was lost, perhaps the connection to the leader.
    @Override
    public void refresh() {
        watches.values().forEach(ServerWatch::retryNow);
    }

    private void watch(String address) {
        watches.computeIfAbsent(
                address, added -> ServerWatch.start(added, credentials, args, random, this));
    }

    @Override
    public void heard(String address, ClusterMembers view) {
        views.heard(address, view);
        views.best()
                .ifPresent(best -> {
                    best.view().addresses().forEach(this::watch);
                    if (best.isOfAMember()) { // otherwise its members may be unreachable from here
                        watchOnly(best.view().addresses());
                    }
                });
        publish();
    }

    private void watchOnly(Set<String> members) {
        List<String> others =
                watches.keySet().stream().filter(one -> !members.contains(one)).toList();
        others.stream().map(watches::remove).forEach(ServerWatch::close);
        others.forEach(views::lost);
    }

    @Override
    public void lost(String address, Status reason) {
        views.lost(address);
        if (known.isEmpty()) {
            failed.add(address);
            if (failed.containsAll(watches.keySet())) {
                tell(reason);
            }
        } else if (views.isEmpty()) {
            seeds.forEach(this::watch); // every known server may be permanently gone
        }
        publish();
    }

    private void publish() {
        Optional<ClusterViews.Best> best = views.best();
        List<ServerInfo> servers = best.map(one -> one.view().servers()).orElse(List.of());
        if (!servers.isEmpty() && !servers.equals(known)) {
            known = servers;
            tell(servers);
        }
    }

    private void tell(List<ServerInfo> servers) {
        var policy =
                Map.of("loadBalancingConfig", List.of(Map.of(RoleBalancerProvider.NAME, Map.of())));
        tell(
                ResolutionResult.newBuilder()
                        .setAddressesOrError(
                                StatusOr.fromValue(servers.stream().map(Roles::group).toList()))
                        .setServiceConfig(args.getServiceConfigParser().parseServiceConfig(policy))
                        .build());
    }

    // gRPC logs each error, so an error is reported only once.
    private void tell(Status reason) {
        Status.Code code =
                switch (reason.getCode()) {
                    case PERMISSION_DENIED, UNAUTHENTICATED -> reason.getCode();
                    default -> Status.Code.UNAVAILABLE;
                };
        boolean isFirstRefusal = !isRefused && TlsRejection.isIn(reason.getCause());
        if (error.equals(Optional.of(code)) && !isFirstRefusal) {
            return;
        }
        isRefused |= isFirstRefusal;
        error = Optional.of(code);
        Status why =
                code.toStatus()
                        .withDescription(
                                "cannot get the cluster's members from %s: %s"
                                        .formatted(String.join(", ", seeds), Reasons.of(reason)));
        tell(
                ResolutionResult.newBuilder()
                        .setAddressesOrError(
                                StatusOr.fromStatus(isRefused ? TlsRejection.mark(why) : why))
                        .build());
    }

    private void tell(ResolutionResult result) {
        listener.ifPresent(one -> {
            var unused = one.onResult2(result);
        });
    }

    @Override
    public void shutdown() {
        watches.values().forEach(ServerWatch::close);
        watches.clear();
    }
}
