package proglog.topics.cluster;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.Retention;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.History;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.TopicSettings;
import proglog.topics.partition.TransactionReports;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaReport;

/// Describes partitions for people, by one round of reports. Immutable.
///
/// @param responses by the name of the node
/// @param seesId whether the reader may see a transactional id
public record Descriptions(Map<String, NodeStatuses.Response> responses, Predicate<String> seesId) {

    /// For a reader that sees no transactional id.
    public Descriptions(Map<String, NodeStatuses.Response> responses) {
        this(responses, _ -> false);
    }

    public static Descriptions ask(NodeStatuses reports) {
        return new Descriptions(reports.askAllThatAreUp());
    }

    public Descriptions shownTo(Predicate<String> reader) {
        return new Descriptions(responses, reader);
    }

    /// The report of `node`; empty if it is down.
    public Optional<NodeReport> report(String node) {
        return Optional.ofNullable(responses.get(node)).flatMap(NodeStatuses.Response::report);
    }

    /// All that any description depends on, besides its reader and [ReplicaSet#basis].
    List<?> basis() {
        return Risks.basis(responses.keySet(), zones(), this::report);
    }

    /// Sorted by name.
    public List<LogInfo> of(Collection<PartitionEntry> partitions) {
        return partitions.stream()
                .sorted(Comparator.comparing(PartitionEntry::getName, PartitionNames.ORDER))
                .map(this::of)
                .toList();
    }

    public LogInfo of(PartitionEntry partition) {
        ReplicaSet replicas = new ReplicaSet(partition, this::report);
        LogInfo.Builder info =
                replicas.figures()
                        .setName(partition.getName())
                        .setId(partition.getId())
                        .setKnowsSettings(true)
                        .putAllSettings(
                                new TopicSettings(partition)
                                        .chosen(PartitionEntry.getDefaultInstance()))
                        .setRetention(
                                Retention.newBuilder()
                                        .setBytes(partition.getRetainBytes())
                                        .setAgeMillis(partition.getRetainMillis()));
        info.setMissing(replicas.missing())
                .addAllRisks(new Risks(replicas, responses.keySet(), zones()).all().values());
        Recovery recovery = History.of(partition).last();
        if (partition.getGeneration() > 0
                && recovery.getGeneration() == partition.getGeneration()) {
            info.setRecoveredEnd(recovery.getEnd());
        }
        for (ReplicaEntry replica :
                partition.getReplicasList().stream()
                        .sorted(Comparator.comparing(ReplicaEntry::getNode))
                        .toList()) {
            info.addCopiesBuilder()
                    .setNode(replica.getNode())
                    .setRole(role(replica))
                    .setNext(replicas.report(replica.getNode()).getNext())
                    .setProblem(problem(replica, replicas));
        }
        TransactionReports.describe(replicas.foremost(), seesId, info);
        return info.build();
    }

    // The other nodes remember the zone of a node that is down.
    private Map<String, String> zones() {
        Map<String, String> zones = new HashMap<>();
        responses.forEach((node, response) ->
                response.report()
                        .ifPresent(report -> {
                            zones.put(node, report.getZone());
                            report.getKnownZonesMap().forEach(zones::putIfAbsent);
                        }));
        return zones;
    }

    private static CopyInfo.Role role(ReplicaEntry replica) {
        if (replica.getIsLeaving()) {
            return CopyInfo.Role.ROLE_LEAVING;
        }
        return Assignments.votes(replica) ? CopyInfo.Role.ROLE_VOTER : CopyInfo.Role.ROLE_JOINING;
    }

    // For a replica that is not joining, it is empty exactly if ReplicaSet finds it in sync.
    private static String problem(ReplicaEntry replica, ReplicaSet replicas) {
        String node = replica.getNode();
        ReplicaReport report = replicas.report(node);
        if (replicas.reports().apply(node).isEmpty()) {
            return "the node is down";
        }
        if (replicas.reports().apply(node).filter(NodeReport::getIsStopping).isPresent()) {
            return "the node is stopping";
        }
        if (!report.getIsOpen() || !report.getProblem().isEmpty()) {
            return outage(replica, report);
        }
        if (Assignments.isWithdrawn(replica)) {
            return "it leaves, and has no vote";
        }
        return replicas.lags(node) ? replicas.progress(node) : "";
    }

    /// Why a replica that is closed, or reports a problem, does not work.
    public static String outage(ReplicaEntry replica, ReplicaReport report) {
        if (!report.getProblem().isEmpty()) {
            return report.getProblem();
        }
        return replica.getPhase() == ReplicaEntry.Phase.PHASE_FENCED
                ? "it has no records, and waits for the partition's leader"
                : "it is being opened";
    }
}
