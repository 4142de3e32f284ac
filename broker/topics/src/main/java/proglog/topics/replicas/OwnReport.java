package proglog.topics.replicas;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import proglog.Deadline;
import proglog.background.BackgroundFailures;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.NodeEntries;
import proglog.topics.cluster.ReportJournal;
import proglog.topics.decisions.NodeEvent;
import proglog.topics.decisions.ReplicaStatus;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.ReplicaReport;
import proglog.topics.v1.ReportRequest;

/// What this node says about itself and its replicas. Only a replica that is awake, or whose
/// [ReplicaStatus] has changed, is asked again. Thread-safe.
final class OwnReport {

    private static final Duration FRESH = Duration.ofMillis(200);

    private final ReplicaContext node;
    private final CoreLink link;
    private final OpenReplicas open;
    private final ReportJournal brief = new ReportJournal();
    private final ReportJournal detailed = new ReportJournal();
    private final Set<Long> staleDetails = ConcurrentHashMap.newKeySet();
    private volatile Deadline fresh = Deadline.after(Duration.ZERO);
    private volatile boolean isStopping; // only ever becomes true

    OwnReport(ReplicaContext node, OpenReplicas open) {
        this.node = node;
        this.link = node.link();
        this.open = open;
    }

    /// For the reconciler's thread.
    void publish(long id, Optional<ReplicaStatus> status) {
        Optional<String> before = link.publish(id, status).map(ReplicaStatus::group);
        if (before.isPresent() && !before.equals(status.map(ReplicaStatus::group))) {
            brief.remove(before.get());
            detailed.remove(before.get());
        }
        var _ = status.isPresent() ? staleDetails.add(id) : staleDetails.remove(id);
        refresh(brief, id, false);
    }

    private void refresh(ReportJournal journal, long id, boolean isDetailed) {
        Optional<String> group = link.status(id).map(ReplicaStatus::group);
        if (group.isPresent()) {
            // Details may wait for the replica, which must not hold up the reconciler.
            Optional<ReplicaReport> details =
                    isDetailed ? Optional.of(report(id, true)) : Optional.empty();
            journal.put(group.get(), () -> details.orElseGet(() -> report(id, false)));
            if (!group.equals(link.status(id).map(ReplicaStatus::group))) { // removed meanwhile
                journal.remove(group.get());
            }
        }
    }

    private ReplicaReport report(long id, boolean isDetailed) {
        return open.find(id)
                .map(replica -> report(replica, isDetailed))
                .or(() ->
                        link.status(id).map(ReplicaStatus::report).filter(one -> !one.getIsOpen()))
                .orElse(ReplicaReport.getDefaultInstance());
    }

    // One replica must not take the report of the whole node with it.
    private ReplicaReport report(Replica replica, boolean isDetailed) {
        try {
            return replica.report(isDetailed);
        } catch (RuntimeException failure) {
            BackgroundFailures.report("logs-reports", failure);
            link.postOnce(new NodeEvent.ActionFailed(replica.id(), Steps.reason(failure)));
            return ReplicaReport.newBuilder().setProblem(Steps.reason(failure)).build();
        }
    }

    void stop() {
        isStopping = true;
    }

    NodeReport report(ReportRequest request) {
        NodeReport.Builder report = aboutNode();
        if (request.getIsDetailed()) {
            report.setSpareBytes(node.disk().spare());
            report.addAllUsersOfFile(node.reports().commonConfig().usersOfFile());
            addDetails(report, request);
            return report.build();
        }
        if (fresh.hasPassed()) {
            fresh = Deadline.after(FRESH);
            link.awake().forEach(id -> refresh(brief, id, false));
        }
        brief.addTo(report, request);
        return report.build();
    }

    // A second caller must not pass the replicas that the first is still asking.
    private synchronized void addDetails(NodeReport.Builder report, ReportRequest request) {
        staleDetails.addAll(link.awake());
        for (long id : List.copyOf(staleDetails)) {
            staleDetails.remove(id);
            refresh(detailed, id, true);
        }
        detailed.addTo(report, request);
    }

    private NodeReport.Builder aboutNode() {
        NodeReport.Builder report =
                NodeReport.newBuilder()
                        .setRoomBytes(node.disk().room())
                        .setFormat(ClusterFormat.OWN)
                        .setKnowsOwners(true)
                        .putAllKnownFormats(node.gate().knownFormats())
                        .setMaxReplicas(node.maxReplicas())
                        .setZone(node.zone())
                        .putAllWarnings(node.warnings().get())
                        .putAllKnownZones(node.reports().zones())
                        .setIsDraining(node.isDraining().get())
                        .setIsMarkedDraining(
                                NodeEntries.isDraining(node.registry().known(), node.name()))
                        .setIsStopping(isStopping)
                        .setIsOpening(link.ofNode().isOpening())
                        .setPlacement(node.catalogue().state().getPlacement())
                        .setRegistryRevision(node.registry().known().getRevision())
                        .setKafkaAddr(node.kafkaAddress().get()) // which is set after the listeners
                        .addAllKafkaListeners(node.reports().addresses().own());
        node.reports().commonConfig().addTo(report);
        return report;
    }
}
