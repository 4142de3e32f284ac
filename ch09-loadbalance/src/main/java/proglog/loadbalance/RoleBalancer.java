package proglog.loadbalance;

import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Keeps a connection to each server of the cluster, and gives gRPC a new [RolePicker] whenever a
/// connection or the leader changes. gRPC calls it in its synchronization context only.
final class RoleBalancer extends LoadBalancer {

    private final Helper helper;
    private final RandomGenerator random;
    private final AtomicInteger turn;
    private final Map<String, ServerConnection> connections = new LinkedHashMap<>(); // by address
    private Optional<String> leader = Optional.empty(); // its address

    RoleBalancer(Helper helper, RandomGenerator random) {
        this.helper = helper;
        this.random = random;
        this.turn = new AtomicInteger(random.nextInt()); // clients begin with different followers
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        Map<String, EquivalentAddressGroup> servers = new LinkedHashMap<>();
        resolved.getAddresses().forEach(server -> servers.put(Roles.address(server), server));
        leader =
                resolved.getAddresses().stream()
                        .filter(Roles::leads)
                        .map(Roles::address)
                        .findFirst();
        List<String> gone =
                connections.keySet().stream().filter(one -> !servers.containsKey(one)).toList();
        gone.stream().map(connections::remove).forEach(ServerConnection::close);
        servers.forEach(
                (address, server) -> connections.computeIfAbsent(address, added -> open(server)));
        leading().ifPresent(ServerConnection::retryNow);
        show();
        return Status.OK;
    }

    private ServerConnection open(EquivalentAddressGroup server) {
        return ServerConnection.open(helper, server, this::show, random);
    }

    private Optional<ServerConnection> leading() {
        return leader.map(connections::get);
    }

    private void show() {
        Optional<ServerConnection> leading = leading();
        List<Subchannel> followers =
                connections.values().stream()
                        .filter(one -> leading.isEmpty() || one != leading.get())
                        .filter(ServerConnection::isReady)
                        .map(ServerConnection::subchannel)
                        .toList();
        Optional<Subchannel> connected =
                leading.filter(ServerConnection::isReady).map(ServerConnection::subchannel);
        helper.updateBalancingState(
                state(), withDetours(new RolePicker(connected, followers, turn)));
    }

    private SubchannelPicker withDetours(RolePicker roles) {
        return new DetourPicker(roles, connections.values(), leading());
    }

    // The best state of all connections.
    private ConnectivityState state() {
        return Stream.of(ConnectivityState.READY, ConnectivityState.CONNECTING)
                .filter(state ->
                        connections.values().stream().anyMatch(one -> one.state() == state))
                .findFirst()
                .orElse(ConnectivityState.TRANSIENT_FAILURE);
    }

    /// Before the first server is known, calls fail with this error unless they wait for a server.
    @Override
    public void handleNameResolutionError(Status failure) {
        if (connections.isEmpty()) {
            helper.updateBalancingState(
                    ConnectivityState.TRANSIENT_FAILURE,
                    new FixedResultPicker(PickResult.withError(failure)));
        }
    }

    @Override
    public void shutdown() {
        connections.values().forEach(ServerConnection::close);
        connections.clear();
    }
}
