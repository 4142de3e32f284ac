package proglog.agent;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import proglog.HostPort;
import proglog.consensus.ClusterNode;

/// The addresses a node listens on, and those it advertises. Immutable.
///
/// The two differ in a container, which listens on all its addresses while other nodes call it by
/// name, and behind a load balancer or a forwarded port.
record Addresses(Configuration settings) {

    private static final String REACHABLE =
            "an address that others can reach, unless advertise-addr says which one is";
    private static final String HOST_ONLY = "a host's name or address, without a port";

    /// The node as other nodes know it: its name, and its addresses for nodes and for clients.
    ClusterNode self() {
        String clients = settings.text(Setting.ADVERTISE_RPC_ADDR);
        return new ClusterNode(
                settings.text(Setting.NODE_NAME),
                at(Setting.RAFT_PORT),
                clients.isEmpty() ? at(Setting.RPC_PORT) : clients);
    }

    private String at(Setting port) {
        return new HostPort(host(), settings.port(port)).toString();
    }

    /// The host that other nodes use. Rejects a wildcard address such as `0.0.0.0`, which others
    /// cannot call.
    String host() {
        String advertised = settings.text(Setting.ADVERTISE_ADDR);
        if (!advertised.isEmpty()) {
            settings.require(isHost(advertised), Setting.ADVERTISE_ADDR, HOST_ONLY);
            return advertised;
        }
        settings.require(!address().isAnyLocalAddress(), Setting.BIND_ADDR, REACHABLE);
        return settings.text(Setting.BIND_ADDR);
    }

    private static boolean isHost(String text) {
        return HostPort.find(new HostPort(text, 0).toString()).isPresent()
                && !text.contains("/")
                && HostPort.find(text).isEmpty();
    }

    /// The address on which `port` listens.
    InetSocketAddress bound(Setting port) {
        return new InetSocketAddress(address(), settings.port(port));
    }

    private InetAddress address() {
        try {
            return InetAddress.getByName(settings.text(Setting.BIND_ADDR));
        } catch (UnknownHostException _) {
            throw ConfigurationException.of(
                    Setting.BIND_ADDR,
                    settings.given(Setting.BIND_ADDR),
                    "an address of this machine");
        }
    }
}
