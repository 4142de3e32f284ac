package proglog.named;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import proglog.Deadline;
import proglog.named.v1.CopyReport;
import proglog.named.v1.NodeReport;
import proglog.named.v1.ReportRequest;

/// What this node says about itself and its replicas. Only a replica that is awake, or that the
/// reconciler has looked at, is asked again. Thread-safe.
final class OwnReport {

    private static final Duration FRESH = Duration.ofMillis(200);
    private static final Duration STANDSTILL = Duration.ofSeconds(20);
    private static final int FEW = 4;

    private final ReplicaContext node;
    private final Map<Long, ReplicaLifecycle> replicas;
    private final Map<Long, String> groups = new ConcurrentHashMap<>(); // under which they report
    private final Map<Long, CopyReport> seen = new HashMap<>(); // by the reconciler's thread
    private final ReportJournal brief = new ReportJournal();
    private final ReportJournal detailed = new ReportJournal();
    private final Set<Long> staleDetails = ConcurrentHashMap.newKeySet();
    private volatile Deadline fresh = Deadline.after(Duration.ZERO);
    private volatile Deadline recovery = Deadline.after(Duration.ZERO);
    private volatile boolean isStopping; // only ever becomes true

    /// @param replicas by the partition's id, as they change
    OwnReport(ReplicaContext node, Map<Long, ReplicaLifecycle> replicas) {
        this.node = node;
        this.replicas = replicas;
    }

    /// Reports the replica `id` under the name `group` from now on, or not at all. Returns whether
    /// other nodes should hear of its change at once. For the reconciler's thread.
    boolean update(long id, Optional<String> group) {
        String before = group.isPresent() ? groups.put(id, group.get()) : groups.remove(id);
        boolean isGone = false;
        if (before != null && !group.equals(Optional.of(before))) {
            isGone = true;
            brief.remove(before);
            detailed.remove(before);
        }
        if (group.isEmpty()) {
            staleDetails.remove(id);
            seen.remove(id);
            return isGone;
        }
        staleDetails.add(id);
        refresh(brief, id, false);
        CopyReport now = brief.get(group.get());
        return isNews(
                        Objects.requireNonNullElse(
                                seen.put(id, now), CopyReport.getDefaultInstance()),
                        now)
                || isGone;
    }

    // Elections and clients wait for these changes. The next poll brings the others.
    private static boolean isNews(CopyReport before, CopyReport now) {
        return before.getIsOpen() != now.getIsOpen()
                || before.getLeads() != now.getLeads()
                || !before.getProblem().equals(now.getProblem())
                || (now.getIsOrphaned() && !before.getIsOrphaned());
    }

    private void refresh(ReportJournal journal, long id, boolean isDetailed) {
        ReplicaLifecycle replica = replicas.get(id);
        String group = groups.get(id);
        if (replica != null && group != null) {
            // Details may wait for the replica, which must not hold up the reconciler.
            Optional<CopyReport> details =
                    isDetailed ? Optional.of(replica.report(true)) : Optional.empty();
            journal.put(group, () -> details.orElseGet(() -> replica.report(false)));
            if (!group.equals(groups.get(id))) { // it was removed meanwhile
                journal.remove(group);
            }
        }
    }

    /// Notes that the number of replicas that are not open, or have no leader, has changed to
    /// `count`. The node recovers while there are many, unless they stay as they are.
    void countLeaderless(int count) {
        recovery = Deadline.after(count > FEW ? STANDSTILL : Duration.ZERO);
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
            node.agenda().awake().forEach(id -> refresh(brief, id, false));
        }
        brief.addTo(report, request);
        return report.build();
    }

    // A second caller must not pass the replicas that the first is still asking.
    private synchronized void addDetails(NodeReport.Builder report, ReportRequest request) {
        staleDetails.addAll(node.agenda().awake());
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
                        .putAllKnownFormats(node.reports().formats())
                        .setMaxCopies(node.maxReplicas())
                        .setZone(node.zone())
                        .putAllWarnings(node.warnings().get())
                        .putAllKnownZones(node.reports().zones())
                        .setIsDraining(node.isDraining().get())
                        .setIsMarkedDraining(
                                NodeEntries.isDraining(node.registry().known(), node.name()))
                        .setIsStopping(isStopping)
                        .setIsOpening(node.lanes().files().isCrowded() || !recovery.hasPassed())
                        .setPlacement(node.catalogue().state().getPlacement())
                        .setRegistryRevision(node.registry().known().getRevision())
                        .setKafkaAddr(node.kafkaAddress().get()) // which is set after the listeners
                        .addAllKafkaListeners(node.reports().addresses().own());
        node.reports().commonConfig().addTo(report);
        return report;
    }
}
