/// Kafka's protocol in front of the topics. Start with [KafkaPort], which a node opens with a
/// [KafkaConfig], and which builds the pipeline of each connection. Go on to [Apis], which gives
/// each handler the parts of `Topics` that it uses, and dispatches the requests.
///
/// **Design.** Each partition is a Raft group, and that group's leader is the partition's leader.
/// This module stores nothing itself: `proglog.topics` replicates all durable state. Each family of
/// requests has a package below this one:
///
/// ```text
///   socket ─▶ network ─▶ Apis ─┬▶ produce, fetch ─▶ LocalReplicas, Partition
///                              ├▶ admin ──────────▶ MetadataCache, ClusterAdmin
///                              ├▶ groups ─────────▶ GroupsPartition, GroupStore
///                              └▶ transactions ───▶ Transactions
/// ```
///
/// All of them decode and encode with `protocol`. A batch is stored and fetched as its producer
/// sent it, and both Kafka's clients and ours read all records. [Features] tells clients which
/// protocols they may choose. On the node of `proglog dev`, [DevRequests] and the package `faults`
/// stand in front of the handlers.
///
/// **Invariant.** No other package of the module uses this one, so a new kind of request needs only
/// its handler, a case in [Apis] or `AdminApis`, a line in `ServedVersions`, and its row in the
/// table of permissions, `Need`.
///
/// **What it leaves out.** The port has no share groups or quotas.
@NullMarked
package proglog.kafka;

import org.jspecify.annotations.NullMarked;
