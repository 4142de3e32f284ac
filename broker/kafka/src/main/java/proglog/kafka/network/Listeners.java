package proglog.kafka.network;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import proglog.HostPort;
import proglog.kafka.network.KafkaListener.Protocol;
import proglog.topics.MetadataCache;
import proglog.topics.cluster.BrokerAddresses;
import proglog.topics.v1.ListenerReport;

/// The bound listeners of this node, in the order of their settings. Immutable.
public record Listeners(List<Listener> all) {

    /// A listener that has a socket for IPv4 and one for IPv6 appears once.
    List<ListenerReport> reports() {
        return all.stream().map(Listener::report).distinct().toList();
    }

    /// Tells the other nodes.
    public void announce(MetadataCache metadata) {
        metadata.announce(reports());
    }

    static Optional<ListenerReport> named(List<ListenerReport> ofNode, String name) {
        return ofNode.stream().filter(one -> one.getName().equals(name)).findFirst();
    }

    /// The listener of a node that serves the clients of the other nodes' `kafka-port`: the first
    /// one with TLS or, for clients of `kafka-plaintext`, the first with `PLAINTEXT`. Empty if the
    /// node has its own `kafka-port`.
    static Optional<ListenerReport> standIn(List<ListenerReport> ofNode, boolean isEncrypted) {
        return ofNode.stream()
                .filter(_ -> named(ofNode, KafkaListener.OF_KAFKA_PORT).isEmpty())
                .filter(one ->
                        isEncrypted
                                ? BrokerAddresses.isEncrypted(one)
                                : one.getProtocol().equals(Protocol.PLAINTEXT.name()))
                .findFirst();
    }

    /// The values of the settings that describe the listeners of a broker of Kafka.
    public Map<String, String> settings() {
        return Map.of(
                "listeners",
                joined(one -> one.name() + "://" + HostPort.of(one.bind())),
                "advertised.listeners",
                joined(one -> one.name() + "://" + one.report().getAddress()),
                "listener.security.protocol.map",
                joined(one -> one.name() + ":" + inKafka(one.protocol())));
    }

    private String joined(Function<Listener, String> entry) {
        return all.stream().map(entry).distinct().collect(Collectors.joining(","));
    }

    private static Protocol inKafka(Protocol protocol) {
        return switch (protocol) {
            case SSL_OR_SASL_SSL -> Protocol.SSL;
            case PLAINTEXT_WITHOUT_ACL -> Protocol.PLAINTEXT;
            case PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL -> protocol;
        };
    }
}
