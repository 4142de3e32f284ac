package proglog.loadbalance;

import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Corrects the choice of a [RolePicker]. Immutable.
///
/// - A call for a partition goes to its replicas.
/// - A call avoids a server that is [silent][Silence], and a leader that cannot be connected to.
///   The server that gets the call instead forwards it.
/// - A call with a [Detour] avoids the servers that have failed it.
/// - No call waits for a server that rejects the TLS handshake.
final class DetourPicker extends SubchannelPicker {

    private final RolePicker roles;
    private final List<Subchannel> ready; // the leader is last
    private final Map<String, Subchannel> readyByAddress = new HashMap<>();
    private final Map<Subchannel, Silence> silences = new HashMap<>();
    private final List<Subchannel> connecting;
    private final Optional<Status> refusal;
    private final boolean isLeaderUnreachable;

    /// Corrects `roles` by the present state of `all` connections.
    DetourPicker(
            RolePicker roles, Collection<ServerConnection> all, Optional<ServerConnection> leader) {
        List<ServerConnection> connected =
                all.stream()
                        .filter(ServerConnection::isReady)
                        .sorted(Comparator.comparing(one -> leader.equals(Optional.of(one))))
                        .toList();
        for (ServerConnection one : connected) {
            readyByAddress.put(one.address(), one.subchannel());
            silences.put(one.subchannel(), one.silence());
        }
        Stream<ServerConnection> awaited = connected.isEmpty() ? all.stream() : leader.stream();
        this.roles = roles;
        this.ready = connected.stream().map(ServerConnection::subchannel).toList();
        this.connecting =
                all.stream()
                        .filter(ServerConnection::isNew)
                        .map(ServerConnection::subchannel)
                        .toList();
        this.refusal = awaited.flatMap(one -> one.refusal().stream()).findFirst();
        this.isLeaderUnreachable = leader.filter(ServerConnection::isUnreachable).isPresent();
    }

    @Override
    public PickResult pickSubchannel(PickSubchannelArgs call) {
        List<Subchannel> preferred = preferred(call);
        Optional<Subchannel> usual = preferred.stream().findFirst().or(() -> byRole(call));
        if (usual.isEmpty()) {
            return refusal.map(PickResult::withError).orElseGet(PickResult::withNoResult);
        }
        Subchannel server =
                isSilent(usual.get())
                        ? Stream.concat(preferred.stream(), ready.stream())
                                .filter(one -> !isSilent(one))
                                .findFirst()
                                .orElseGet(usual::get)
                        : usual.get();
        Detour detour = call.getCallOptions().getOption(Detour.OPTION);
        return detour == null
                ? traced(server, call)
                : detour.choose(server, preferred.isEmpty() ? ready : preferred, connecting)
                        .map(chosen -> traced(chosen, call))
                        .orElseGet(PickResult::withNoResult);
    }

    private List<Subchannel> preferred(PickSubchannelArgs call) {
        List<String> addresses = call.getCallOptions().getOption(PartitionPlaces.PREFERRED);
        return addresses == null
                ? List.of()
                : addresses.stream().map(readyByAddress::get).filter(Objects::nonNull).toList();
    }

    private Optional<Subchannel> byRole(PickSubchannelArgs call) {
        Subchannel picked = roles.pickSubchannel(call).getSubchannel();
        return picked == null && isLeaderUnreachable && refusal.isEmpty()
                ? ready.stream().findFirst()
                : Optional.ofNullable(picked);
    }

    private boolean isSilent(Subchannel server) {
        return Objects.requireNonNull(silences.get(server)).isLong();
    }

    // A consumer's stream is silent at the end of the log, too.
    private PickResult traced(Subchannel server, PickSubchannelArgs call) {
        return call.getMethodDescriptor().getType() == MethodType.SERVER_STREAMING
                ? PickResult.withSubchannel(server)
                : PickResult.withSubchannel(server, silences.get(server));
    }
}
