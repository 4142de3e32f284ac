package proglog.named;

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
import proglog.named.v1.CopyReport;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;
import proglog.named.v1.NodeReport;
import proglog.named.v1.Recovery;

/// Describes partitions for people, by one round of reports. Immutable.
///
/// @param responses by the name of the node
/// @param seesId whether the reader may see a transactional id
record Descriptions(Map<String, NodeStatuses.Response> responses, Predicate<String> seesId) {

    /// For a reader that sees no transactional id.
    Descriptions(Map<String, NodeStatuses.Response> responses) {
        this(responses, _ -> false);
    }

    static Descriptions ask(NodeStatuses reports) {
        return new Descriptions(reports.askAllThatAreUp());
    }

    Descriptions shownTo(Predicate<String> reader) {
        return new Descriptions(responses, reader);
    }

    /// The report of `node`; empty if it is down.
    Optional<NodeReport> report(String node) {
        return Optional.ofNullable(responses.get(node)).flatMap(NodeStatuses.Response::report);
    }

    /// All that any description depends on, besides its reader and [ReplicaSet#basis].
    List<?> basis() {
        return Risks.basis(responses.keySet(), zones(), this::report);
    }

    /// Sorted by name.
    List<LogInfo> of(Collection<LogState> partitions) {
        return partitions.stream()
                .sorted(Comparator.comparing(LogState::getName, PartitionNames.ORDER))
                .map(this::of)
                .toList();
    }

    LogInfo of(LogState partition) {
        ReplicaSet replicas = new ReplicaSet(partition, this::report);
        LogInfo.Builder info =
                replicas.figures()
                        .setName(partition.getName())
                        .setId(partition.getId())
                        .setKnowsSettings(true)
                        .putAllSettings(
                                new TopicSettings(partition).chosen(LogState.getDefaultInstance()))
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
        for (CopyState replica :
                partition.getCopiesList().stream()
                        .sorted(Comparator.comparing(CopyState::getNode))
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

    private static CopyInfo.Role role(CopyState replica) {
        if (replica.getIsLeaving()) {
            return CopyInfo.Role.ROLE_LEAVING;
        }
        return Assignments.votes(replica) ? CopyInfo.Role.ROLE_VOTER : CopyInfo.Role.ROLE_JOINING;
    }

    // For a replica that is not joining, it is empty exactly if ReplicaSet finds it in sync.
    private static String problem(CopyState replica, ReplicaSet replicas) {
        String node = replica.getNode();
        CopyReport report = replicas.report(node);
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
    static String outage(CopyState replica, CopyReport report) {
        if (!report.getProblem().isEmpty()) {
            return report.getProblem();
        }
        return replica.getPhase() == CopyState.Phase.PHASE_FENCED
                ? "it has no records, and waits for the partition's leader"
                : "it is being opened";
    }
}
