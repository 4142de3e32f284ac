package proglog.course.client;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolver;
import io.grpc.StatusOr;
import io.grpc.util.ForwardingLoadBalancerHelper;
import io.grpc.util.ForwardingSubchannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/// What the checks of the reader's balancer share. A check plays the resolver, and no timer runs,
/// so a call that has no server when it has started is one that waits. A server's thread may still
/// run the synchronization context after a call has ended, so each event waits for that context.
abstract class BalancerChecks extends ChannelChecks {

    final List<LoadBalancer.Subchannel> created = new CopyOnWriteArrayList<>();
    final Set<LoadBalancer.Subchannel> shutDown = ConcurrentHashMap.newKeySet();
    final Map<LoadBalancer.Subchannel, String> serverOf = new ConcurrentHashMap<>();
    final AtomicInteger refreshes = new AtomicInteger();
    final List<LoadBalancer.SubchannelPicker> pickers = new CopyOnWriteArrayList<>();
    private final Set<LoadBalancer.Subchannel> requested = ConcurrentHashMap.newKeySet();
    WatchedChannel channel;
    private NameResolver.@Nullable Listener2 listener;

    /// The reader's balancer.
    protected abstract LoadBalancer balancer(LoadBalancer.Helper helper);

    @BeforeEach
    final void openTheChannel() {
        channel = open(_ -> new Resolver(), helper -> balancer(watched(helper)), false);
        channel.channel.getState(true);
    }

    /// Reports servers to the balancer. The first is the leader, or empty if there is none.
    final void report(String leader, String... followers) {
        cluster.step(
                "the resolver reports the leader [%s] and the followers %s"
                        .formatted(leader, List.of(followers)));
        List<EquivalentAddressGroup> servers = new ArrayList<>();
        for (String name :
                Stream.concat(Stream.of(leader), Stream.of(followers))
                        .filter(one -> !one.isEmpty())
                        .sorted()
                        .toList()) {
            var role = Attributes.newBuilder().set(ResolverConfig.IS_LEADER, name.equals(leader));
            servers.add(
                    new EquivalentAddressGroup(
                            cluster.socketAddress(ScriptedCluster.address(name)), role.build()));
        }
        report(StatusOr.fromValue(servers));
        cluster.require(
                channel.verdict.isOk(),
                "acceptResolvedAddresses returns %s.".formatted(channel.verdict.getCode()),
                "Return Status.OK, also for a result without a leader.");
        cluster.require(
                requested.containsAll(created),
                "A subchannel does not connect until a call waits for it.",
                "Start each subchannel and request its connection.");
    }

    final void report(StatusOr<List<EquivalentAddressGroup>> result) {
        if (listener != null) { // or else the balancer's constructor has thrown
            listener.onResult(
                    NameResolver.ResolutionResult.newBuilder().setAddressesOrError(result).build());
            channel.settle();
        }
    }

    final void unplug(String server) {
        cluster.unplug(server);
        channel.settle();
    }

    /// Makes as many calls as there are `servers`, to which they must go, in any order.
    final void requireRoute(String method, String advice, String... servers) {
        List<String> found =
                Stream.of(servers).map(_ -> channel.call(method).server()).sorted().toList();
        cluster.require(
                found.equals(List.of(servers)),
                "Calls of %s should go to %s, but go to %s."
                        .formatted(method, List.of(servers), found),
                advice);
    }

    /// Fails unless a call that was made earlier has gone to `server`.
    final void requireSent(WatchedChannel.Call<?, ?> call, String server, String advice) {
        cluster.require(
                call.server().equals(server),
                "The call should have gone to %s, but goes to %s.".formatted(server, call.server()),
                advice);
    }

    /// Repeats what the resolver has last reported. A real resolver responds to a refresh with
    /// another report, so a balancer that now asks for one would never come to rest.
    final void requireRest(Runnable sameReport) {
        int before = refreshes.get();
        sameReport.run();
        cluster.require(
                refreshes.get() == before,
                "Nothing has changed, and the balancer asks the resolver again.",
                "Each refresh brings another report, so this loop floods the servers. Never call"
                        + " refreshNameResolution because of a report or a pick.");
    }

    /// Asks a picker as gRPC does, and returns the server.
    final String pick(LoadBalancer.SubchannelPicker picker, MethodDescriptor<?, ?> method) {
        var args =
                new LoadBalancer.PickSubchannelArgs() {
                    @Override
                    public CallOptions getCallOptions() {
                        return CallOptions.DEFAULT;
                    }

                    @Override
                    public Metadata getHeaders() {
                        return new Metadata();
                    }

                    @Override
                    public MethodDescriptor<?, ?> getMethodDescriptor() {
                        return method;
                    }
                };
        try {
            LoadBalancer.Subchannel picked = picker.pickSubchannel(args).getSubchannel();
            return picked == null
                    ? WatchedChannel.WAITS
                    : serverOf.getOrDefault(picked, "another subchannel");
        } catch (IndexOutOfBoundsException failure) {
            return failure.toString();
        }
    }

    private LoadBalancer.Helper watched(LoadBalancer.Helper helper) {
        return new ForwardingLoadBalancerHelper() {
            @Override
            protected LoadBalancer.Helper delegate() {
                return helper;
            }

            @Override
            public void updateBalancingState(
                    ConnectivityState state, LoadBalancer.SubchannelPicker picker) {
                pickers.add(picker);
                helper.updateBalancingState(state, picker);
            }

            @Override
            public LoadBalancer.Subchannel createSubchannel(
                    LoadBalancer.CreateSubchannelArgs args) {
                LoadBalancer.Subchannel real = helper.createSubchannel(args);
                created.add(real);
                LoadBalancer.Subchannel watched =
                        new ForwardingSubchannel() {
                            @Override
                            protected LoadBalancer.Subchannel delegate() {
                                return real;
                            }

                            @Override
                            public void requestConnection() {
                                requested.add(real);
                                real.requestConnection();
                            }

                            @Override
                            public void shutdown() {
                                shutDown.add(real);
                                real.shutdown();
                            }
                        };
                serverOf.put(watched, cluster.name(args.getAddresses().getFirst().getAddresses()));
                return watched;
            }
        };
    }

    private final class Resolver extends NameResolver {
        @Override
        public String getServiceAuthority() {
            return "cluster";
        }

        @Override
        public void start(Listener2 started) {
            listener = started;
        }

        @Override
        public void refresh() {
            refreshes.incrementAndGet();
        }

        @Override
        public void shutdown() {}
    }
}
