package proglog.kafka;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.BiFunction;
import proglog.HostPort;
import proglog.kafka.network.KafkaListener.Protocol;
import proglog.kafka.network.Listener;

/// A listener of the single node of `proglog dev`, in plaintext and without an ACL. Unlike a
/// `KafkaListener`, it may have any address, and may tell each client another one. Immutable.
///
/// @param bind the address it listens on
/// @param advertised the address that a client is told, by the local and the remote address of its
///   connection
public record DevListener(
        String name,
        InetSocketAddress bind,
        BiFunction<InetAddress, InetAddress, HostPort> advertised) {

    Listener listener() {
        return new Listener(name, Protocol.PLAINTEXT_WITHOUT_ACL, bind, advertised);
    }
}
