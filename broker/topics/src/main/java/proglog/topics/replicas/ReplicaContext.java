package proglog.topics.replicas;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Engine;
import proglog.consensus.PeerNetwork;
import proglog.consensus.jraft.JRaftGroups;
import proglog.logs.v1.NodeNote;
import proglog.observability.Telemetry;
import proglog.storage.ExpiryClock;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.CleanupPolicy;
import proglog.topics.catalogue.DiskAdmission;
import proglog.topics.catalogue.DiskSpace;
import proglog.topics.catalogue.NodeEntries;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.TopicSettings;
import proglog.topics.cluster.BrokerAddresses;
import proglog.topics.cluster.CatalogueEditor;
import proglog.topics.cluster.FormatGate;
import proglog.topics.cluster.Listing;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.cluster.RegistryEditor;
import proglog.topics.placement.DiskRoom;
import proglog.topics.placement.Draft;
import proglog.topics.placement.Placement;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// What the replicas on a node share. Thread-safe.
///
/// @param config of the default log
/// @param maxReplicas how many replicas the node may have
/// @param zone of the node; empty if it has none
/// @param isDraining whether a rebalance empties the node, which the registry does not say yet
/// @param disk how much room there is for appends
/// @param admission rejects the appends beyond that
/// @param kafkaAddress where clients reach the node's Kafka port; empty without one
/// @param warnings the node's sentences for its reports, by the labels of the warnings
/// @param groupPositions the positions of consumer groups in a partition
/// @param link to the node's core
/// @param clock dates and ages all that expires
public record ReplicaContext(
        ConsensusConfig config,
        int maxReplicas,
        String zone,
        AtomicBoolean isDraining,
        PeerNetwork network,
        JRaftGroups engines,
        CatalogueEditor editor,
        NodeStatuses reports,
        Listing listing,
        DiskSpace disk,
        DiskAdmission admission,
        Telemetry telemetry,
        AtomicReference<String> kafkaAddress,
        AtomicReference<Map<String, String>> warnings,
        Function<PartitionEntry, Map<String, Long>> groupPositions,
        CoreLink link,
        ExpiryClock clock) {

    public String name() {
        return config.self().name();
    }

    public Path data() {
        return config.directory();
    }

    public Catalogue catalogue() {
        return editor.catalogue();
    }

    public RegistryEditor registry() {
        return new RegistryEditor(editor, reports);
    }

    public FormatGate gate() {
        return editor.gate();
    }

    /// The settings of the topic of `partition`, as they change. The first partition has them for
    /// sure: an earlier version has added partitions without settings.
    Supplier<TopicSettings> settings(PartitionEntry partition) {
        String topic = PartitionNames.topic(partition.getName());
        return () -> new TopicSettings(catalogue().find(topic).orElse(partition));
    }

    public Placement placement(CatalogueState all) {
        Map<String, List<String>> differences = new ConcurrentHashMap<>();
        return new Placement(
                new Draft(all, new DiskRoom(reports::of)),
                reports.nodes(),
                node -> reports.of(node).filter(report -> !report.getIsStopping()).isPresent(),
                node -> reports.of(node).map(NodeReport::getMaxReplicas).orElse(maxReplicas),
                reports::zone,
                node ->
                        NodeEntries.isDraining(all.getRegistry(), node)
                                || reports.of(node).filter(NodeReport::getIsDraining).isPresent(),
                reports::of,
                node -> differences.computeIfAbsent(node, reports::differences));
    }

    /// Whether the node has no use for the other nodes' reports, and so does not poll them.
    public boolean isIdle() {
        return !catalogue().isInUse() && "".equals(kafkaAddress.get());
    }

    /// The nodes that differ from the others, are being emptied, have a listener without TLS, or
    /// cannot be reached as they advertise. An idle node asks them first, for a second at most.
    public List<NodeNote> notes() {
        if (isIdle()) {
            reports.poll(); // only a poll drops the report of a node that is down
            var _ = reports.askAll();
        }
        Predicate<String> isEmptied = placement(catalogue().state()).isDraining();
        return reports.nodes().stream()
                .map(node ->
                        NodeNote.newBuilder()
                                .setNode(node.name())
                                .addAllDifferences(reports.differences(node.name()))
                                .setIsDraining(isEmptied.test(node.name()))
                                .addAllUnencryptedListeners(
                                        reports.addresses().unencrypted(node.name()))
                                .setUnreachable(unreachable(node.name()))
                                .build())
                .filter(note ->
                        note.getDifferencesCount() > 0
                                || note.getIsDraining()
                                || note.getUnencryptedListenersCount() > 0
                                || !note.getUnreachable().isEmpty())
                .toList();
    }

    private String unreachable(String node) {
        return reports.of(node)
                .map(report -> report.getWarningsOrDefault(BrokerAddresses.UNREACHABLE, ""))
                .orElse("");
    }

    /// The configuration of this node's `replica` of `partition`.
    ConsensusConfig config(PartitionEntry partition, ReplicaEntry replica) {
        List<ClusterNode> founders =
                partition.getFoundersList().stream()
                        .map(one ->
                                new ClusterNode(one.getName(), one.getRaftAddr(), one.getRpcAddr()))
                        .toList();
        boolean founds =
                replica.getPhase() == ReplicaEntry.Phase.PHASE_FOUNDER
                        && founders.contains(config.self());
        return config(partition).withFounders(founds ? founders : List.of());
    }

    /// The engine of this node's replica of `partition`. The catalogue has the group and the first
    /// address of each founder of a born partition, so such an engine stores neither.
    Engine engine(PartitionEntry partition, ConsensusConfig replica, PeerNetwork group) {
        return partition.getFoundersList().stream()
                .filter(founder ->
                        Assignments.isBorn(partition) && founder.getName().equals(name()))
                .findAny()
                .map(founder -> engines.founder(replica, group, founder.getRaftAddr()))
                .orElseGet(() -> engines.engine(replica, group));
    }

    /// The replica's configuration without founders.
    ConsensusConfig config(PartitionEntry partition) {
        return policy(partition).applyTo(config(config, partition.getId()));
    }

    CleanupPolicy policy(PartitionEntry partition) {
        return CleanupPolicy.of(settings(partition).get().partition(), config.segmentBytes());
    }

    /// The configuration of the partition `id` on the node with the default log `own`, without
    /// retention.
    public static ConsensusConfig config(ConsensusConfig own, long id) {
        return ConsensusConfig.of(own.self(), ReplicaFiles.of(own.directory(), id).directory())
                .withElectionTimeout(own.electionTimeout())
                .withFiles(own.segmentBytes(), own.snapshotBytes())
                .withDisk(own.disk());
    }
}
