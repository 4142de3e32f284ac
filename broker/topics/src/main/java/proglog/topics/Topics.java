package proglog.topics;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import proglog.Deadline;
import proglog.topics.access.StoredAccess;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.TopicSetting;
import proglog.topics.catalogue.TopicSettings;
import proglog.topics.cluster.BrokerAddresses;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.decisions.Urgency;
import proglog.topics.groups.GroupStore;
import proglog.topics.partition.Partition;
import proglog.topics.replicas.ProducerIds;
import proglog.topics.replicas.Registration;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.ListenerReport;
import proglog.topics.v1.PartitionEntry;

/// The topics as Kafka's port sees them. Thread-safe.
///
/// A change fails as a call of `logs.v1.Logs` does, with a gRPC status or a
/// [proglog.CommitLogException].
public final class Topics {

    private static final Duration POLL_PERIOD = Duration.ofMillis(10);

    private final Routes routes;
    private final ReplicaContext node;
    private final TopicChanges changes;
    private final StoredAccess access;
    private final TransactionRoutes transactionCalls;
    private final Transactions transactions;
    private final PinnedSnapshots pinned;
    private final Expiry expiry;
    private final ProducerIds producers = new ProducerIds();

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

    Topics(Routes routes, StoredAccess access, PinnedSnapshots pinned) {
        this.access = access;
        this.routes = routes;
        this.node = routes.node();
        this.changes = new TopicChanges(routes);
        this.transactionCalls = new TransactionRoutes(routes, this::newProducerId);
        this.transactions = new Transactions(routes, transactionCalls);
        this.pinned = pinned;
        this.expiry = new Expiry(routes);
    }

    /// Snapshots of all logs at one moment during this call, for a backup. Appends wait while the
    /// nodes take the last of those snapshots. `onProgress` runs on this thread whenever the search
    /// has advanced, and may end it by throwing.
    public Moment moment(Runnable onProgress) {
        return Moment.take(new BackupSources(routes, pinned), onProgress);
    }

    /// Sets the node's settings that have Kafka's names. Call this before the node serves clients.
    public void use(BrokerSettings settings) {
        routes.settings().set(settings);
    }

    /// The node's settings that have Kafka's names.
    public BrokerSettings brokerSettings() {
        return routes.brokerSettings();
    }

    /// The hold on deletion by age, and the retention of offsets.
    public Expiry expiry() {
        return expiry;
    }

    TransactionRoutes transactionCalls() {
        return transactionCalls;
    }

    /// Whether a topic may have this name.
    public static boolean isName(String topic) {
        return PartitionNames.isTopic(topic);
    }

    /// The topic of the partition `name`.
    public static String ofLog(String name) {
        return PartitionNames.topic(name);
    }

    /// Whether the cluster's engine can have topics.
    public boolean areSupported() {
        return changes.arePossible();
    }

    /// Whether the connections of `listener` have TLS.
    public static boolean isEncrypted(ListenerReport listener) {
        return BrokerAddresses.isEncrypted(listener);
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

    /// The users and ACL rules that the cluster stores.
    public StoredAccess access() {
        return access;
    }

    /// The operations of admin tools.
    public ClusterAdmin admin() {
        return new ClusterAdmin(routes);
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

    /// The partitions of all topics, as far as this node knows.
    public SortedMap<String, List<PartitionEntry>> all() {
        return all(catalogue());
    }

    /// The partitions of all topics in `catalogue`.
    public static SortedMap<String, List<PartitionEntry>> all(CatalogueState catalogue) {
        Map<String, PartitionEntry> partitions = catalogue.getLogsMap();
        SortedMap<String, List<PartitionEntry>> all = new TreeMap<>();
        partitions.keySet().stream()
                .filter(Topics::isName)
                .forEach(topic -> all.put(topic, PartitionNames.partitions(topic, partitions)));
        return all;
    }

    /// The partitions of one topic; empty if there is no such topic.
    public List<PartitionEntry> partitions(String topic) {
        return isName(topic)
                ? PartitionNames.partitions(topic, node.catalogue().state().getLogsMap())
                : List.of();
    }

    /// One partition of a topic, as far as this node knows.
    public Optional<PartitionEntry> partition(String topic, int partition) {
        return isName(topic)
                ? node.catalogue().find(PartitionNames.of(topic, partition))
                : Optional.empty();
    }

    /// All settings of the topic whose first partition is `first`, by name.
    public List<TopicSetting> settings(PartitionEntry first) {
        return new TopicSettings(first).describe(usual(), node.config().segmentBytes());
    }

    /// A partition that has only the node's defaults for topics.
    public PartitionEntry usual() {
        return changes.usual();
    }

    /// The node that leads `partition`, unless it is down.
    public Optional<Leader> leader(PartitionEntry partition) {
        return routes.leaderForClient(partition, Urgency.ASKED)
                .map(leader -> new Leader(leader.name(), leader.term()));
    }

    /// Notes that a producer has records for `partition`. If the partition has no leader, it then
    /// recovers before those that are only listed in metadata.
    public void expectAppend(PartitionEntry partition) {
        var _ = routes.leaderForClient(partition, Urgency.IN_USE);
    }

    /// The in-sync replicas (ISR) of `partition`: healthy voters that keep up with the leader.
    public List<String> inSync(PartitionEntry partition) {
        return node.reports().replicas(partition).inSync();
    }

    /// The replica of `partition` on this node, if that replica is the leader.
    public Optional<Partition> led(PartitionEntry partition) {
        return routes.leading(partition).map(Replica::partition);
    }

    /// The transactions of Kafka's producers.
    public Transactions transactions() {
        return transactions;
    }

    /// The group coordinator. The first call in a cluster creates the groups' partition.
    public Optional<Leader> coordinator(Deadline deadline) {
        if (node.catalogue().find(PartitionNames.GROUPS).isEmpty()) {
            var _ = changes.batch(deadline).create(GroupsGuard.CREATION).get();
        }
        return node.catalogue()
                .find(PartitionNames.GROUPS)
                .filter(partition -> changes.awaitLeaders(List.of(partition), deadline))
                .flatMap(this::leader);
    }

    /// Whether the cluster has a partition of consumer groups.
    public boolean hasGroups() {
        return node.catalogue().find(PartitionNames.GROUPS).isPresent();
    }

    /// The consumer groups, if this node is the group coordinator.
    public Optional<GroupStore> ledGroups() {
        return node.catalogue()
                .find(PartitionNames.GROUPS)
                .flatMap(routes::leading)
                .map(Replica::groups);
    }

    /// Shares `maxBytes` of memory for idempotent producers among the topics, and as much again for
    /// transactions.
    public ReplicaRoom room(long maxBytes) {
        return new ReplicaRoom(routes, maxBytes);
    }

    /// All partitions, as far as this node knows.
    public CatalogueState catalogue() {
        return node.catalogue().state();
    }

    /// An id that no other producer has.
    public long newProducerId() {
        return producers.next(
                self(),
                node.registry().known(),
                node.reports().names(),
                System.currentTimeMillis());
    }
}
