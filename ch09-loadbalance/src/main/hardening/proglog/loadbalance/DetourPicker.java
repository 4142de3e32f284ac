package proglog.loadbalance;

import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.Status;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Corrects the choice of a [RolePicker]: a call with a [Detour] avoids the servers that have
/// failed it, and no call waits for a server that refuses the TLS handshake. Immutable.
final class DetourPicker extends SubchannelPicker {

    private final RolePicker roles;
    private final List<Subchannel> ready;
    private final List<Subchannel> connecting;
    private final Optional<Status> refusal;

    private DetourPicker(
            RolePicker roles,
            List<Subchannel> ready,
            List<Subchannel> connecting,
            Optional<Status> refusal) {
        this.roles = roles;
        this.ready = ready;
        this.connecting = connecting;
        this.refusal = refusal;
    }

    /// Corrects `roles` by the present state of `all` connections. The `leader` is tried last.
    static DetourPicker over(
            RolePicker roles, Collection<ServerConnection> all, Optional<ServerConnection> leader) {
        List<Subchannel> ready =
                all.stream()
                        .filter(ServerConnection::isReady)
                        .sorted(Comparator.comparing(one -> leader.equals(Optional.of(one))))
                        .map(ServerConnection::subchannel)
                        .toList();
        List<Subchannel> connecting =
                all.stream()
                        .filter(ServerConnection::isNew)
                        .map(ServerConnection::subchannel)
                        .toList();
        Stream<ServerConnection> awaited = ready.isEmpty() ? all.stream() : leader.stream();
        Optional<Status> refusal = awaited.flatMap(one -> one.refusal().stream()).findFirst();
        return new DetourPicker(roles, ready, connecting, refusal);
    }

    @Override
    public PickResult pickSubchannel(PickSubchannelArgs call) {
        PickResult usual = roles.pickSubchannel(call);
        Subchannel server = usual.getSubchannel();
        if (server == null) {
            return refusal.map(PickResult::withError).orElse(usual);
        }
        Detour detour = call.getCallOptions().getOption(Detour.OPTION);
        return detour == null
                ? usual
                : detour.choose(server, ready, connecting)
                        .map(PickResult::withSubchannel)
                        .orElseGet(PickResult::withNoResult);
    }
}
