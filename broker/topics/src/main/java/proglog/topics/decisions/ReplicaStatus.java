package proglog.topics.decisions;

import java.util.Optional;
import proglog.topics.v1.ReplicaReport;

/// The status of a replica, as the core has last published it. Immutable.
///
/// @param group the Raft group under which the node reports it
/// @param hasAllPeers whether it is quiescent, and all replicas of the partition are in sync
public record ReplicaStatus(
        String group, ReplicaReport report, SyncMark sync, boolean isAwake, boolean hasAllPeers) {

    public boolean isOrphaned() {
        return report.getIsOrphaned() || !report.getIsOpen();
    }

    /// Whether other nodes should hear of the change at once, because elections and clients wait
    /// for it. They learn of other changes when they next poll the report.
    static boolean needsAnnouncement(Optional<ReplicaStatus> was, Optional<ReplicaStatus> is) {
        ReplicaReport before =
                was.map(ReplicaStatus::report).orElse(ReplicaReport.getDefaultInstance());
        ReplicaReport now =
                is.map(ReplicaStatus::report).orElse(ReplicaReport.getDefaultInstance());
        return (was.isPresent()
                        && !was.map(ReplicaStatus::group).equals(is.map(ReplicaStatus::group)))
                || before.getIsOpen() != now.getIsOpen()
                || before.getLeads() != now.getLeads()
                || !before.getProblem().equals(now.getProblem())
                || (now.getIsOrphaned() && !before.getIsOrphaned());
    }
}
