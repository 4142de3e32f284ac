package proglog.cli.dev;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import proglog.HostPort;
import proglog.cli.dev.DevSettings.Listener;
import proglog.cli.node.ListeningProcess;
import proglog.cli.node.LocalNode;
import proglog.kafka.DevListener;

/// Where `proglog dev` listens, and what it tells Kafka's clients. Immutable.
///
/// @param bind the address of all ports for clients
/// @param isContainer whether clients on the host come in through a published port
record DevAddresses(InetAddress bind, boolean isContainer) {

    private static final String LOCALHOST = "localhost";
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral(LocalNode.HOST);
    private static final InetAddress LOOPBACK_6 = InetAddress.ofLiteral("::1");

    static DevAddresses of(String host, boolean isContainer) {
        try {
            return new DevAddresses(
                    host.equals(LOCALHOST) ? LOOPBACK : InetAddress.getByName(host), isContainer);
        } catch (UnknownHostException unknown) {
            throw new IllegalArgumentException(
                    "--bind-addr needs an address of this machine, not '%s'".formatted(host),
                    unknown);
        }
    }

    /// The address at which a client on this machine reaches `port`.
    HostPort local(int port) {
        return HostPort.of(new InetSocketAddress(bind.isAnyLocalAddress() ? LOOPBACK : bind, port));
    }

    /// The address of `listener` for a client on this machine, or on the container's host.
    HostPort shown(Listener listener) {
        InetAddress own = bind.isAnyLocalAddress() ? LOOPBACK : bind;
        return advertised(listener, own, own);
    }

    /// The sockets of `listener`. Some clients resolve `localhost` to `::1` and try nothing else.
    List<DevListener> sockets(Listener listener) throws SocketException {
        boolean hasBoth =
                bind.equals(LOOPBACK) && NetworkInterface.getByInetAddress(LOOPBACK_6) != null;
        return (hasBoth ? List.of(bind, LOOPBACK_6) : List.of(bind))
                .stream()
                        .map(host ->
                                new DevListener(
                                        listener.name(),
                                        new InetSocketAddress(host, listener.port()),
                                        (local, remote) -> advertised(listener, local, remote)))
                        .toList();
    }

    // A client is told the address that it has connected to. But the host of a container may have
    // no route to that address, and uses the published port.
    private HostPort advertised(Listener listener, InetAddress local, InetAddress remote) {
        boolean isLocalhost =
                local.equals(LOOPBACK)
                        || local.equals(LOOPBACK_6)
                        || (isContainer && !isNeighbour(local, prefixLength(local), remote));
        return listener.advertised()
                .orElse(
                        new HostPort(
                                isLocalhost ? LOCALHOST : local.getHostAddress(), listener.port()));
    }

    /// Whether `remote` is another container in the subnet of `local`. The subnet's first address
    /// is its gateway, from which published ports are forwarded.
    static boolean isNeighbour(InetAddress local, int prefixLength, InetAddress remote) {
        int hostBits = Byte.SIZE * local.getAddress().length - prefixLength;
        BigInteger subnet =
                new BigInteger(1, local.getAddress()).shiftRight(hostBits).shiftLeft(hostBits);
        BigInteger place = new BigInteger(1, remote.getAddress()).subtract(subnet);
        return !remote.equals(local)
                && place.compareTo(BigInteger.ONE) > 0
                && place.bitLength() <= hostBits;
    }

    private static int prefixLength(InetAddress local) {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(network -> network.getInterfaceAddresses().stream())
                    .filter(own -> own.getAddress().equals(local))
                    .mapToInt(own -> own.getNetworkPrefixLength())
                    .findAny()
                    .orElse(0);
        } catch (SocketException _) {
            return 0; // the client is then told the address that it has connected to
        }
    }

    /// Fails unless the node can listen on `address`, which `option` changes.
    static void requireFree(InetSocketAddress address, String option) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(address);
        } catch (IOException failure) {
            String holder =
                    ListeningProcess.of(address.getPort())
                            .map(process -> ", by " + process.text())
                            .orElse("");
            throw new IOException(
                    "cannot listen on %s: %s%s; choose another address with %s"
                            .formatted(HostPort.of(address), failure.getMessage(), holder, option),
                    failure);
        }
    }
}
