package proglog.named;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import proglog.named.v1.ListenerReport;
import proglog.named.v1.NodeReport;

/// Where Kafka's clients reached each node when it was last up. Thread-safe.
final class BrokerAddresses {

    /// The listener of `kafka-port`, which is all that a node of an earlier version has.
    static final String UNNAMED = "KAFKA_PORT";

    /// The label of the warning that a node cannot be reached as it advertises.
    static final String UNREACHABLE = "unreachable";

    private final Map<String, Reported> nodes = new ConcurrentHashMap<>();
    private volatile List<ListenerReport> own = List.of();

    /// @param address the one that a node of an earlier version reads; empty without listeners
    record Reported(String address, List<ListenerReport> listeners) {

        static final Reported NONE = new Reported("", List.of());
    }

    static boolean isEncrypted(ListenerReport listener) {
        return listener.getProtocol().contains("SSL");
    }

    /// Sets the listeners for this node's reports.
    void announce(List<ListenerReport> listeners) {
        own = List.copyOf(listeners);
    }

    List<ListenerReport> own() {
        return own;
    }

    void store(String node, NodeReport report) {
        nodes.put(
                node,
                report.getKafkaAddr().isEmpty()
                        ? Reported.NONE
                        : new Reported(report.getKafkaAddr(), listeners(report)));
    }

    private static List<ListenerReport> listeners(NodeReport report) {
        if (report.getKafkaListenersCount() > 0) {
            return report.getKafkaListenersList();
        }
        boolean isOpen = report.getCommonConfigOrDefault("kafka-plaintext", "").equals("true");
        return List.of(
                ListenerReport.newBuilder()
                        .setName(UNNAMED)
                        .setProtocol(isOpen ? "PLAINTEXT_WITHOUT_ACL" : "SSL_OR_SASL_SSL")
                        .setAddress(report.getKafkaAddr())
                        .build());
    }

    Reported of(String node) {
        return nodes.getOrDefault(node, Reported.NONE);
    }

    /// The listeners of `node` without TLS, as `NAME://host:port`. The protocol follows, unless it
    /// is the name.
    List<String> unencrypted(String node) {
        return of(node).listeners().stream()
                .filter(one -> !isEncrypted(one))
                .map(one ->
                        "%s://%s%s"
                                .formatted(
                                        one.getName(),
                                        one.getAddress(),
                                        one.getName().equals(one.getProtocol())
                                                ? ""
                                                : " (" + one.getProtocol() + ")"))
                .toList();
    }
}
