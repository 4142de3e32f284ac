package proglog.torture.transactions;

import java.net.InetSocketAddress;
import java.util.List;
import javax.net.SocketFactory;

/// The Kafka ports of the run's nodes. Immutable.
///
/// @param addresses those of the ports
/// @param sockets makes connections to them
public record Brokers(List<InetSocketAddress> addresses, SocketFactory sockets) {

    /// The addresses by which a client reaches them through `proxy`.
    List<String> behind(Proxy proxy) {
        return addresses.stream()
                .map(proxy::open)
                .map(own -> own.getAddress().getHostAddress() + ":" + own.getPort())
                .toList();
    }
}
