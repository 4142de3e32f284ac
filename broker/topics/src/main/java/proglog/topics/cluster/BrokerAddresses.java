package proglog.topics.cluster;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import proglog.topics.v1.ListenerReport;
import proglog.topics.v1.NodeReport;

/// Where Kafka's clients reached each node when it was last up. Thread-safe.
public final class BrokerAddresses {

    /// The label of the warning that a node cannot be reached as it advertises.
    public static final String UNREACHABLE = "unreachable";

    private final Map<String, Reported> nodes = new ConcurrentHashMap<>();
    private volatile List<ListenerReport> own = List.of();

    /// What a node has last reported.
    ///
    /// @param address that of one listener; empty without listeners
    public record Reported(String address, List<ListenerReport> listeners) {

        public static final Reported NONE = new Reported("", List.of());
    }

    public static boolean isEncrypted(ListenerReport listener) {
        return listener.getProtocol().contains("SSL");
    }

    /// Sets the listeners for this node's reports.
    public void announce(List<ListenerReport> listeners) {
        own = List.copyOf(listeners);
    }

    public List<ListenerReport> own() {
        return own;
    }

    void store(String node, NodeReport report) {
        nodes.put(
                node,
                report.getKafkaAddr().isEmpty()
                        ? Reported.NONE
                        : new Reported(report.getKafkaAddr(), report.getKafkaListenersList()));
    }

    public Reported of(String node) {
        return nodes.getOrDefault(node, Reported.NONE);
    }

    /// The listeners of `node` without TLS, as `NAME://host:port`. The protocol follows, unless it
    /// is the name.
    public List<String> unencrypted(String node) {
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
