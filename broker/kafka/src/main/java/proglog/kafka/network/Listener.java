package proglog.kafka.network;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.BiFunction;
import proglog.HostPort;
import proglog.kafka.network.KafkaListener.Protocol;
import proglog.topics.v1.ListenerReport;

/// A socket of one of this node's listeners. Immutable.
///
/// @param advertised the address that a client is told, by the local and the remote address of its
///   connection; the port 0 stands for that of `bind`
public record Listener(
        String name,
        Protocol protocol,
        InetSocketAddress bind,
        BiFunction<InetAddress, InetAddress, HostPort> advertised) {

    public static Listener of(KafkaListener given) {
        return new Listener(
                given.name(), given.protocol(), given.bind(), (_, _) -> given.advertised());
    }

    /// The same listener with the port that its socket has got.
    Listener boundTo(int port) {
        return new Listener(
                name, protocol, new InetSocketAddress(bind.getAddress(), port), advertised);
    }

    HostPort address(InetAddress local, InetAddress remote) {
        HostPort told = advertised.apply(local, remote);
        return told.port() == 0 ? new HostPort(told.host(), bind.getPort()) : told;
    }

    /// What the other nodes are told, which is also what a client on this machine is told.
    ListenerReport report() {
        InetAddress own =
                bind.getAddress().isAnyLocalAddress()
                        ? InetAddress.getLoopbackAddress()
                        : bind.getAddress();
        return ListenerReport.newBuilder()
                .setName(name)
                .setProtocol(protocol.name())
                .setAddress(address(own, own).toString())
                .build();
    }

    /// The line for the server log, which says who the clients are if nothing is encrypted.
    String description() {
        String where = "listening for Kafka's clients on " + HostPort.of(bind);
        String named =
                where
                        + " with "
                        + protocol
                        + (name.equals(protocol.name()) ? "" : ", as the listener " + name);
        return switch (protocol) {
            case SSL_OR_SASL_SSL -> where;
            case PLAINTEXT_WITHOUT_ACL -> where + ", in plaintext";
            case SSL, SASL_SSL -> named;
            case PLAINTEXT -> named + ": nothing is encrypted, and every client is User:ANONYMOUS";
            case SASL_PLAINTEXT ->
                    named + ": nothing is encrypted, not even a password of the mechanism PLAIN";
        };
    }
}
