package proglog.loadbalance;

import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// Picks the connection for a call: to the leader, or to the followers round-robin. The picker has
/// only connections that are ready. A call that finds no connection waits for the next picker.
///
/// Thread-safe. Immutable except for `turn`, which all pickers of a balancer share.
final class RolePicker extends SubchannelPicker {

    private final Optional<Subchannel> leader;
    private final List<Subchannel> followers;
    private final AtomicInteger turn;

    /// @param leader the connection to the leader, when there is one
    /// @param followers the connections to all other servers
    /// @param turn counts the picked followers
    RolePicker(Optional<Subchannel> leader, List<Subchannel> followers, AtomicInteger turn) {
        this.leader = leader;
        this.followers = List.copyOf(followers);
        this.turn = turn;
    }

    @Override
    public PickResult pickSubchannel(PickSubchannelArgs call) {
        Optional<Subchannel> picked =
                switch (RoutingRule.of(call.getMethodDescriptor().getFullMethodName())) {
                    case LEADER -> leader;
                    case FOLLOWER -> nextFollower().or(() -> leader);
                    case ANYONE -> leader.or(this::nextFollower);
                };
        return picked.map(PickResult::withSubchannel).orElseGet(PickResult::withNoResult);
    }

    private Optional<Subchannel> nextFollower() {
        return followers.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        followers.get(Math.floorMod(turn.getAndIncrement(), followers.size())));
    }
}
