package proglog.kafka.network;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import proglog.topics.MetadataCache;
import proglog.topics.cluster.BrokerAddresses;
import proglog.topics.v1.ListenerReport;

/// The listener by which a client has come, and so the addresses that the client learns. Immutable.
///
/// @param own all listeners of this node
/// @param local and `remote` are the ends of the connection
public record Arrival(Listeners own, Listener listener, InetAddress local, InetAddress remote) {

    /// `broker` with the address at which this client reaches it, which is empty if the broker
    /// lacks the listener.
    MetadataCache.Broker at(MetadataCache.Broker broker, boolean isSelf) {
        Optional<String> address =
                isSelf
                        ? Optional.of(listener.address(local, remote).toString())
                        : counterpart(broker.listeners()).map(ListenerReport::getAddress);
        return new MetadataCache.Broker(
                broker.name(),
                broker.address().isEmpty() ? "" : address.orElse(""),
                broker.isUp(),
                broker.zone(),
                broker.id(),
                broker.listeners());
    }

    private Optional<ListenerReport> counterpart(List<ListenerReport> theirs) {
        return Listeners.named(theirs, listener.name()).or(() -> acrossKafkaPort(theirs));
    }

    // One of the two nodes has kafka-port, and the other has a listener in its place.
    private Optional<ListenerReport> acrossKafkaPort(List<ListenerReport> theirs) {
        boolean isEncrypted = listener.protocol().isEncrypted();
        if (listener.name().equals(KafkaListener.OF_KAFKA_PORT)) {
            return Listeners.standIn(theirs, isEncrypted);
        }
        return Listeners.standIn(own.reports(), isEncrypted)
                .filter(standIn -> standIn.getName().equals(listener.name()))
                .flatMap(_ -> Listeners.named(theirs, KafkaListener.OF_KAFKA_PORT))
                .filter(port -> BrokerAddresses.isEncrypted(port) == isEncrypted);
    }
}
