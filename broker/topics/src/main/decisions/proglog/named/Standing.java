package proglog.named;

import java.util.Map;
import java.util.Optional;
import proglog.named.v1.CopyReport;

/// What the core has last made of a replica. Immutable.
///
/// @param group the Raft group under which the node reports it
/// @param hasAllPeers whether it rests, and all replicas of the partition are in sync
record Standing(
        String group, CopyReport report, SyncMark sync, boolean isAwake, boolean hasAllPeers) {

    boolean isOrphaned() {
        return report.getIsOrphaned() || !report.getIsOpen();
    }

    /// Whether other nodes should hear of the change at once, because elections and clients wait
    /// for it. The next poll brings the other changes.
    static boolean isNews(Optional<Standing> was, Optional<Standing> is) {
        CopyReport before = was.map(Standing::report).orElse(CopyReport.getDefaultInstance());
        CopyReport now = is.map(Standing::report).orElse(CopyReport.getDefaultInstance());
        return (was.isPresent() && !was.map(Standing::group).equals(is.map(Standing::group)))
                || before.getIsOpen() != now.getIsOpen()
                || before.getLeads() != now.getLeads()
                || !before.getProblem().equals(now.getProblem())
                || (now.getIsOrphaned() && !before.getIsOrphaned());
    }

    /// The same for the whole node.
    ///
    /// @param isCurrent whether its catalogue has been current at some time since its start
    /// @param isOpening whether many replicas wait to be opened or for a leader
    /// @param hasHandedOver whether it stops, and has tried to transfer each leadership
    /// @param asked for each node, the time up to which the core knows what that node reports
    record OfNode(
            boolean isCurrent, boolean isOpening, boolean hasHandedOver, Map<String, Long> asked) {}
}
