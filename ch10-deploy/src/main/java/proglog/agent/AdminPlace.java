package proglog.agent;

import java.net.InetSocketAddress;
import java.util.Optional;
import proglog.HostPort;
import proglog.consensus.ClusterNode;

/// The address of the admin port. Immutable.
///
/// @param bind the address it listens on
/// @param isOpen whether anyone who can reach it may read health and metrics
/// @param advertised host:port that browsers use for the console, if it differs
/// @param trustsLocalUsers whether requests from this machine need no credential
/// @param tokens the credentials that it accepts besides certificates
public record AdminPlace(
        InetSocketAddress bind,
        boolean isOpen,
        Optional<String> advertised,
        boolean trustsLocalUsers,
        AdminTokens tokens) {

    static AdminPlace of(Configuration settings, InetSocketAddress bind) {
        return new AdminPlace(
                bind,
                settings.isOn(Setting.ADMIN_OPEN),
                Optional.of(settings.text(Setting.ADVERTISE_ADMIN_ADDR))
                        .filter(address -> !address.isEmpty()),
                settings.isOn(Setting.ADMIN_TRUST_LOCAL),
                AdminTokens.of(settings));
    }

    /// The address, host:port, at which browsers reach the console of `self` on `port`: the
    /// advertised one, or else the host that other nodes use.
    String console(ClusterNode self, int port) {
        String host = HostPort.parse(self.raftAddress()).host();
        return advertised.orElse(new HostPort(host, port).toString());
    }
}
