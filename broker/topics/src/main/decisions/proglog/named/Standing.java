package proglog.named;

import java.util.Map;
import proglog.named.v1.CopyReport;

/// What the core has last made of a replica. Immutable.
///
/// @param group the Raft group under which the node reports it
/// @param hasAllPeers whether it rests, and all replicas of the partition are in sync
record Standing(
        String group, CopyReport report, SyncMark sync, boolean isAwake, boolean hasAllPeers) {

    /// The same for the whole node.
    ///
    /// @param isCurrent whether its catalogue has been current at some time since its start
    /// @param isOpening whether many replicas wait to be opened or for a leader
    /// @param hasHandedOver whether it stops, and has tried to transfer each leadership
    /// @param asked for each node, the time up to which the core knows what that node reports
    record OfNode(
            boolean isCurrent, boolean isOpening, boolean hasHandedOver, Map<String, Long> asked) {}
}
