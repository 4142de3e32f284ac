package proglog.topics;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import proglog.Deadline;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.BrokerAddresses;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.decisions.Urgency;
import proglog.topics.replicas.Registration;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.ListenerReport;
import proglog.topics.v1.PartitionEntry;

/// What this node knows of the brokers, the topics, and the leaders and ISRs of partitions. It may
/// lag behind the cluster until a [#refresh]. Thread-safe.
public final class MetadataCache {

    private static final Duration POLL_PERIOD = Duration.ofMillis(10);

    private final Routes routes;
    private final ReplicaContext node;

    /// A node of the cluster.
    ///
    /// @param address host:port of its Kafka port when it was last up; empty without one, and until
    ///   its id is stored
    /// @param zone its setting of that name; empty without one
    /// @param id its number in Kafka's protocol
    /// @param listeners all of them; empty if `address` is
    public record Broker(
            String name,
            String address,
            boolean isUp,
            String zone,
            int id,
            List<ListenerReport> listeners) {}

    /// The node that leads a partition, and its term.
    public record Leader(String name, long term) {}

    MetadataCache(Routes routes) {
        this.routes = routes;
        this.node = routes.node();
    }

    /// Tells the other nodes this node's `listeners`, of which there is at least one.
    public void announce(List<ListenerReport> listeners) {
        node.reports().addresses().announce(listeners);
        node.kafkaAddress().set(listeners.getFirst().getAddress());
        node.reports().poll(); // an idle node knows no members, and so could not store its id
        node.link().wakeUp();
    }

    /// The name of this node.
    public String self() {
        return node.name();
    }

    /// All nodes, by name. Until this node has reported its own address, all nodes are asked first.
    public List<Broker> brokers() {
        NodeStatuses reports = node.reports();
        if (reports.addresses().of(self()).address().isEmpty()) {
            var _ = reports.askAll();
        }
        Registration ids = routes.reconciler().registration();
        return reports.names().stream()
                .map(name -> {
                    BrokerAddresses.Reported at =
                            ids.isAnnounced(name)
                                    ? reports.addresses().of(name)
                                    : BrokerAddresses.Reported.NONE;
                    return new Broker(
                            name,
                            at.address(),
                            reports.of(name).isPresent(),
                            reports.zone(name),
                            ids.id(name),
                            at.listeners());
                })
                .toList();
    }

    /// The id of the node `name`, which may be down and therefore not among the [#brokers].
    public int brokerId(String name) {
        return routes.reconciler().registration().id(name);
    }

    /// Waits until this node knows of every change of topics before this call.
    public void refresh(Deadline deadline) {
        var _ = node.editor().current(deadline);
    }

    /// Whether the node's catalogue has been current since the node's start, and has the node's id.
    /// Waits for that until `deadline`. Before that, the node must say nothing about topics.
    public boolean awaitLoaded(Deadline deadline) {
        return deadline.poll(POLL_PERIOD, routes.reconciler()::isCurrent)
                && routes.reconciler().registration().awaitId(deadline);
    }

    /// Whether the node may respond from a catalogue that it could not [#refresh]: it is in touch
    /// with other nodes, and none of them knows of a later change. So topics stay usable while the
    /// catalogue has no majority, and a node that is partitioned away or was paused serves no stale
    /// metadata.
    public boolean seemsCurrent() {
        return routes.seemsCurrent();
    }

    /// All partitions, as far as this node knows.
    public CatalogueState catalogue() {
        return node.catalogue().state();
    }

    /// The partitions of all topics, as far as this node knows.
    public SortedMap<String, List<PartitionEntry>> all() {
        return all(catalogue());
    }

    /// The partitions of all topics in `catalogue`.
    public static SortedMap<String, List<PartitionEntry>> all(CatalogueState catalogue) {
        Map<String, PartitionEntry> partitions = catalogue.getPartitionsMap();
        SortedMap<String, List<PartitionEntry>> all = new TreeMap<>();
        partitions.keySet().stream()
                .filter(PartitionNames::isTopic)
                .forEach(topic -> all.put(topic, PartitionNames.partitions(topic, partitions)));
        return all;
    }

    /// The partitions of one topic; empty if there is no such topic.
    public List<PartitionEntry> partitions(String topic) {
        return PartitionNames.isTopic(topic)
                ? PartitionNames.partitions(topic, node.catalogue().state().getPartitionsMap())
                : List.of();
    }

    /// One partition of a topic, as far as this node knows.
    public Optional<PartitionEntry> partition(String topic, int partition) {
        return PartitionNames.isTopic(topic)
                ? node.catalogue().find(PartitionNames.of(topic, partition))
                : Optional.empty();
    }

    /// The node that leads `partition`, unless it is down.
    public Optional<Leader> leader(PartitionEntry partition) {
        return routes.leaderForClient(partition, Urgency.ASKED)
                .map(leader -> new Leader(leader.name(), leader.term()));
    }

    /// The in-sync replicas (ISR) of `partition`: healthy voters that keep up with the leader.
    public List<String> inSync(PartitionEntry partition) {
        return node.reports().replicas(partition).inSync();
    }
}
