package proglog.kafka.network;

import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import proglog.HostPort;
import proglog.topics.MetadataCache;

/// The nodes of the cluster under the numbers that Kafka's protocol needs.
///
/// @param absentIds of nodes that are down and no voters, but may still have replicas
public record Brokers(List<MetadataCache.Broker> nodes, ToIntFunction<String> absentIds) {

    public static Brokers of(MetadataCache metadata) {
        return new Brokers(metadata.brokers(), metadata::brokerId);
    }

    /// With the addresses of the listener by which a client has come.
    public static Brokers of(MetadataCache metadata, Arrival arrival) {
        return new Brokers(
                metadata.brokers().stream()
                        .map(one -> arrival.at(one, one.name().equals(metadata.self())))
                        .toList(),
                metadata::brokerId);
    }

    /// Whether `node` is a broker, but not for the clients of this listener.
    public boolean lacksListener(String node) {
        return nodes.stream()
                .anyMatch(one ->
                        one.name().equals(node)
                                && one.address().isEmpty()
                                && !one.listeners().isEmpty());
    }

    public int id(String node) {
        for (MetadataCache.Broker one : nodes) { // runs for each replica of a response
            if (one.name().equals(node)) {
                return one.id();
            }
        }
        return absentIds.applyAsInt(node);
    }

    /// Those that clients are told of. A node that is cut off names the others all the same, or its
    /// clients would never ask one of them.
    public List<MetadataCache.Broker> listed() {
        return nodes.stream().filter(this::isListed).toList();
    }

    public boolean isListed(String node) {
        for (MetadataCache.Broker one : nodes) {
            if (one.name().equals(node)) {
                return isListed(one);
            }
        }
        return false;
    }

    private boolean isListed(MetadataCache.Broker node) {
        return !node.address().isEmpty() && (node.isUp() || isCutOff());
    }

    private boolean isCutOff() {
        return nodes.stream().filter(MetadataCache.Broker::isUp).count() * 2 <= nodes.size();
    }

    /// The rack of `node`, which is its zone; null without one, as in Kafka's protocol.
    public @Nullable String rack(String node) {
        return nodes.stream()
                .filter(one -> one.name().equals(node) && !one.zone().isEmpty())
                .map(MetadataCache.Broker::zone)
                .findAny()
                .orElse(null);
    }

    /// Where clients reach `node`, if it is listed.
    public Optional<HostPort> address(String node) {
        return listed().stream()
                .filter(one -> one.name().equals(node))
                .findAny()
                .map(one -> HostPort.parse(one.address()));
    }
}
