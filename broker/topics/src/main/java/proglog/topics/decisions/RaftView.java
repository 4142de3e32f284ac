package proglog.topics.decisions;

import java.util.List;
import java.util.Optional;
import proglog.consensus.ClusterNode;
import proglog.topics.v1.ReplicaReport;

/// What the driver has seen of an open replica. Immutable.
///
/// @param report without what the core decides: `is_orphaned`, `is_behind` and `urgency`
/// @param leader in the term of `report`, if the replica knows one
/// @param latestTerm above the term of `report` during an election
/// @param committed the offset after the last committed record
/// @param voters the Raft configuration; only a leader needs it
/// @param hasWork whether compaction is due, or the replica leads and has an open transaction
public record RaftView(
        ReplicaReport report,
        Optional<String> leader,
        long latestTerm,
        long committed,
        List<ClusterNode> voters,
        boolean hasWork) {}
