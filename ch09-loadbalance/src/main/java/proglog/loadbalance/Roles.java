package proglog.loadbalance;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import java.net.InetSocketAddress;
import java.util.Objects;
import proglog.HostPort;
import proglog.grpc.ServerInfo;

/// The attributes in which the resolver tells the balancer a server's address, and whether it
/// leads.
final class Roles {

    private static final Attributes.Key<Boolean> LEADS = Attributes.Key.create("proglog-leads");

    private Roles() {}

    /// `server` as gRPC takes it. Its certificate is checked against its own host, not against the
    /// target.
    static EquivalentAddressGroup group(ServerInfo server) {
        HostPort place = HostPort.parse(server.rpcAddress());
        return new EquivalentAddressGroup(
                InetSocketAddress.createUnresolved(place.host(), place.port()),
                Attributes.newBuilder()
                        .set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE, server.rpcAddress())
                        .set(LEADS, server.isLeader())
                        .build());
    }

    /// The server's host:port.
    static String address(EquivalentAddressGroup group) {
        return Objects.requireNonNull(
                group.getAttributes().get(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE));
    }

    static boolean leads(EquivalentAddressGroup group) {
        return Boolean.TRUE.equals(group.getAttributes().get(LEADS));
    }
}
