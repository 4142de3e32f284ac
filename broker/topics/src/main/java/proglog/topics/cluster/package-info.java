/// This node's view of the cluster, and its way to change the catalogue. Start with [NodeStatuses],
/// which polls the other nodes for the changes in their [ReportJournal]s.
///
/// **What follows from the reports.** [ReplicaSet] derives the leader, offsets, size and ISR of a
/// partition. [PartitionFigures] reads them, and the lag, for the commands, the console and the
/// metrics, and [Listing] keeps the partitions' descriptions. [GroupLag] says which partitions
/// count for a consumer group. [Risks] judges whether a partition tolerates too few failures, and
/// [Differences] finds the nodes whose files or settings differ from the others'.
///
/// **Changes.** [CatalogueEditor] retries a change until the catalogue has it, and proposes it only
/// if the [FormatGate] finds that all nodes read its format. [Edits] makes one change of the items
/// of a request, each with its own outcome and permission ([Mandate]).
///
/// **Time.** [ClusterClock] dates and ages all that expires. It polls the other nodes' clocks, and
/// [ClusterTime] has its rules, without a clock or a thread.
///
/// **Invariant.** A report may be stale, so no report commits a record or grants a vote. Only Raft
/// does that.
@NullMarked
package proglog.topics.cluster;

import org.jspecify.annotations.NullMarked;
