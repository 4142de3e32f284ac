package proglog.named;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.Retention;
import proglog.named.v1.CopyReport;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;
import proglog.named.v1.NodeReport;
import proglog.named.v1.Recovery;

/// Describes logs for people, by one round of reports. Immutable.
///
/// @param answers by the name of the node
record Descriptions(Map<String, NodeStatuses.Answer> answers) {

    static Descriptions ask(NodeStatuses reports) {
        return new Descriptions(reports.askAllThatAreUp());
    }

    /// The report of `node`; empty if it is down.
    Optional<NodeReport> report(String node) {
        return Optional.ofNullable(answers.get(node)).flatMap(NodeStatuses.Answer::report);
    }

    /// Sorted by name.
    List<LogInfo> of(Collection<LogState> logs) {
        return logs.stream()
                .sorted(Comparator.comparing(LogState::getName, LogNames.ORDER))
                .map(this::of)
                .toList();
    }

    LogInfo of(LogState log) {
        LogInfo.Builder info =
                LogInfo.newBuilder()
                        .setName(log.getName())
                        .setId(log.getId())
                        .setKnowsSettings(true)
                        .putAllSettings(
                                new TopicSettings(log).chosen(LogState.getDefaultInstance()))
                        .setRetention(
                                Retention.newBuilder()
                                        .setBytes(log.getRetainBytes())
                                        .setAgeMillis(log.getRetainMillis()));
        ReplicaSet replicas = new ReplicaSet(log, this::report);

        Recovery recovery = History.of(log).last();
        if (log.getGeneration() > 0 && recovery.getGeneration() == log.getGeneration()) {
            info.setRecoveredEnd(recovery.getEnd());
        }
        long term = -1;
        for (CopyState copy :
                log.getCopiesList().stream()
                        .sorted(Comparator.comparing(CopyState::getNode))
                        .toList()) {
            CopyReport report = replicas.report(copy.getNode());
            info.addCopiesBuilder()
                    .setNode(copy.getNode())
                    .setRole(role(copy))
                    .setNext(report.getNext())
                    .setProblem(problem(copy, replicas));
            if (report.getLeads() && report.getTerm() > term) {
                term = report.getTerm();
                info.setLeader(copy.getNode());
            }
            if (report.getIsOpen() && report.getNext() >= info.getNext()) {
                info.setFirst(report.getFirst())
                        .setNext(report.getNext())
                        .setBytes(report.getBytes());
            }
        }
        return info.build();
    }

    private static CopyInfo.Role role(CopyState copy) {
        if (copy.getIsLeaving()) {
            return CopyInfo.Role.ROLE_LEAVING;
        }
        return Assignments.votes(copy) ? CopyInfo.Role.ROLE_VOTER : CopyInfo.Role.ROLE_JOINING;
    }

    private static String problem(CopyState copy, ReplicaSet replicas) {
        String node = copy.getNode();
        CopyReport report = replicas.report(node);
        if (replicas.reports().apply(node).isEmpty()) {
            return "the node is down";
        }
        if (!report.getIsOpen() || !report.getProblem().isEmpty()) {
            return outage(copy, report);
        }
        return replicas.lags(node) ? replicas.progress(node) : "";
    }

    /// Why a replica that is closed, or reports a problem, does not work.
    static String outage(CopyState copy, CopyReport report) {
        if (!report.getProblem().isEmpty()) {
            return report.getProblem();
        }
        return copy.getPhase() == CopyState.Phase.PHASE_FENCED
                ? "it has no records, and waits for the log's leader"
                : "it is being opened";
    }
}
