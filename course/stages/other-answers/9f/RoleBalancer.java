package mylog.client;

import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.Status;
import java.net.SocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import proglog.course.client.ResolverConfig;

/// A balancer that sends each read to the least recently used follower.
public final class RoleBalancer extends LoadBalancer {

    private static final Set<String> FOR_LEADER = Set.of("Produce", "ProduceStream", "GetOffsets");

    private final Helper helper;
    private Map<List<SocketAddress>, Link> links = new HashMap<>();
    private long reads; // guarded by this

    public RoleBalancer(Helper helper) {
        this.helper = helper;
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        var unlisted = links;
        links = new HashMap<>();
        for (EquivalentAddressGroup group : resolved.getAddresses()) {
            Link old = unlisted.remove(group.getAddresses());
            Link link = old == null ? new Link(group) : old;
            link.isLeader = group.getAttributes().get(ResolverConfig.IS_LEADER);
            links.put(group.getAddresses(), link);
        }
        publish();
        unlisted.values().forEach(link -> link.subchannel.shutdown());
        return Status.OK;
    }

    private void publish() {
        List<Link> ready = links.values().stream().filter(link -> link.isReady).toList();
        Optional<Link> leader = ready.stream().filter(link -> link.isLeader).findAny();
        List<Link> followers = ready.stream().filter(link -> !link.isLeader).toList();
        helper.updateBalancingState(
                ready.isEmpty() ? ConnectivityState.CONNECTING : ConnectivityState.READY,
                new SubchannelPicker() {
                    @Override
                    public PickResult pickSubchannel(PickSubchannelArgs args) {
                        String method = args.getMethodDescriptor().getBareMethodName();
                        boolean toLeader = FOR_LEADER.contains(method) || followers.isEmpty();
                        return (toLeader ? leader : leastRecentlyUsed(followers))
                                .map(link -> PickResult.withSubchannel(link.subchannel))
                                .orElse(PickResult.withNoResult());
                    }
                });
    }

    private synchronized Optional<Link> leastRecentlyUsed(List<Link> followers) {
        var chosen = followers.stream().min(Comparator.comparingLong(link -> link.lastRead));
        chosen.ifPresent(link -> link.lastRead = ++reads);
        return chosen;
    }

    @Override
    public void handleNameResolutionError(Status error) {
        if (links.isEmpty()) {
            helper.updateBalancingState(
                    ConnectivityState.TRANSIENT_FAILURE,
                    new FixedResultPicker(PickResult.withError(error)));
        }
    }

    @Override
    public void shutdown() {
        links.values().forEach(link -> link.subchannel.shutdown());
        links.clear();
    }

    private final class Link {
        final Subchannel subchannel;
        boolean isLeader;
        boolean isReady;
        long lastRead; // guarded by the balancer

        Link(EquivalentAddressGroup group) {
            subchannel =
                    helper.createSubchannel(
                            CreateSubchannelArgs.newBuilder().setAddresses(group).build());
            subchannel.start(change -> enter(change.getState()));
            subchannel.requestConnection();
        }

        private void enter(ConnectivityState state) {
            if (!links.containsValue(this)) {
                return;
            }
            isReady = state == ConnectivityState.READY;
            if (state == ConnectivityState.IDLE) {
                subchannel.requestConnection();
                helper.refreshNameResolution();
            }
            publish();
        }
    }
}
