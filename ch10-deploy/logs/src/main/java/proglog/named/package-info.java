/// Named logs: further logs in a cluster, each a Raft group with three copies. A node starts with
/// [NamedLogs].
///
/// ## Design
///
/// The [Catalogue] says which logs exist and where their copies belong. It is replicated in the
/// default log's group, and changed by compare-and-set. [Administration] changes it for clients,
/// with the choices of [Placement].
///
/// Everything else makes the cluster match the catalogue. On each node one thread, the
/// [Reconciler], looks at all logs twice a second. A [ReplicaLifecycle] opens, closes and deletes
/// this node's files of one log; an [Replica] is chapter 8's `ReplicatedLog` on a group of the
/// node's network. The [GroupController] of the leading copy adds and removes voters.
///
/// A copy may vote only while the random ticket in its directory is the one in the catalogue. A
/// node that has lost the directory writes a new ticket and is fenced, as a new copy is, until the
/// log's leader has removed its former vote:
///
/// ```text
///   created ─▶ FOUNDER ─┐ files lost
///   moved here ─────────┴─▶ FENCED ─ vote removed ─▶ JOINING ─ caught up ─▶ VOTER
///   restored, recovered ─▶ SEED ─ made the only voter ──────────────────────▶ VOTER
/// ```
///
/// Heartbeats of many groups would keep an idle node busy, so they are rare. Instead each node asks
/// each other one for a report ([NodeStatuses]), and a copy begins an election when most copies
/// report that their leader is gone.
///
/// A replica tells by its [CatchUp] whether it keeps up, and reports that. [ReplicaSet] makes the
/// ISR of the reports, and [Readiness] the node's health check. [Reassignments] keeps the replicas
/// on the nodes that vote in the default log.
///
/// To delete a log is an entry of the default log, so a full disk must have room for that:
/// [DiskAdmission] refuses appends early, as [DiskSpace] says.
///
/// [LogsService] takes the calls of clients. It gives them to the copy on this node, or to another
/// node ([ProxiedCall]). [EnvelopedLog] wraps values, and a [BatchHeader] tells the leader what to
/// check before it proposes a batch.
///
/// [Topics] is what Kafka's port stands on: it takes logs for partitions, by their [LogNames]. What
/// that port stores is kept here, so that every node can hold every replica: each log has a
/// [ReplicaState] beside its records, and the [GroupStore] has a log of its own. The catalogue
/// keeps the [History] of each log's recoveries, by which commits and consumers go back.
///
/// ## What it leaves out
///
/// - Balancing. An operator moves copies to a node that is new, or was replaced and has returned.
/// - Shared syncs. Each log has its own files, so appends to many logs cost more than to one.
/// - More than nine nodes. Every node votes on the catalogue, and asks every other for reports.
/// - Opening a copy without a majority of all nodes: a node must know first that its catalogue is
///   current.
@NullMarked
package proglog.named;

import org.jspecify.annotations.NullMarked;
