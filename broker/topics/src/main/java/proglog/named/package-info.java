/// Topics, whose partitions are Raft groups of three replicas. A node starts with [NamedLogs].
///
/// ## Design
///
/// The [Catalogue] says which partitions exist and where their replicas belong. It is replicated in
/// the default log's group, and changed by compare-and-set. [Administration] changes it for
/// clients, with the choices of [Placement].
///
/// Everything else makes the cluster match the catalogue. On each node a [NodeCore] without clock
/// or thread decides, and the [Reconciler] runs its actions. A [Lifecycle] opens, closes and
/// deletes this node's files of one partition; a [Replica] is chapter 8's `ReplicatedLog` on a
/// group of the node's network. The [OpenReplica] of the leader adds and removes voters.
///
/// A replica may vote only while the random ticket in its directory is the one in the catalogue. A
/// node that has lost the directory writes a new ticket and is fenced, as a new replica is, until
/// the partition's leader has removed the node from the Raft configuration:
///
/// ```text
///   created ─▶ FOUNDER ─┐ files lost
///   moved here ─────────┴─▶ FENCED ─ vote removed ─▶ JOINING ─ caught up ─▶ VOTER
///   restored, recovered ─▶ SEED ─ made the only voter ──────────────────────▶ VOTER
/// ```
///
/// Heartbeats of many groups would keep an idle node busy, so they are rare, and an idle partition
/// has none ([QuiescenceRule]). Instead each node asks every other node what has changed
/// ([NodeStatuses]), and a replica begins an election when a majority of the replicas reports that
/// the leader is gone. [Lanes] limit how many such steps run at once.
///
/// A replica uses its [SyncMark] to decide whether it keeps up, and reports that. [ReplicaSet]
/// derives the ISR from the reports, and [Readiness] derives the node's health check.
/// [Reassignments] keeps the replicas on the nodes that vote in the default log. On an operator's
/// request, [Rebalance] moves them as a [BalancePlan] says.
///
/// The deletion of a topic is an entry of the default log, so a full disk must have room for that
/// entry: [DiskAdmission] rejects appends early, as [DiskSpace] says.
///
/// [LogsService] receives the calls of clients. It routes them to the replica on this node, or to
/// another node ([ProxiedCall]). [EnvelopedLog] wraps values. Every append and every read of a
/// client goes through a [Partition], and a [BatchHeader] tells the leader what to check before it
/// proposes a batch.
///
/// [Topics] is the basis of Kafka's port: it groups partitions into topics by their
/// [PartitionNames]. What that port stores is kept here, so that every node can hold every replica:
/// each partition has a [ReplicaState] beside its records, and the [GroupStore] has a partition of
/// its own. The catalogue keeps the [History] of each partition's recoveries, by which committed
/// offsets and consumers are rewound.
///
/// [Transaction] explains transactions. A [Cleaner] compacts each replica by itself, and
/// [RetainedRecords] joins the result with Raft's log.
///
/// ## What it leaves out
///
/// - Balancing by itself, or by load. An operator starts a rebalance, which counts replicas.
/// - Shared syncs. Each partition has its own files, so appends to many partitions cost more than
///   to one.
/// - More than nine nodes. Every node votes on the catalogue, and asks every other for reports.
/// - Opening a replica without a majority of all nodes: a node must know first that its catalogue
///   is current.
@NullMarked
package proglog.named;

import org.jspecify.annotations.NullMarked;
