/// Topics, whose partitions are Raft groups of three replicas. A node starts with [TopicServer],
/// and [StoppedTopics] reads the files of a stopped node.
///
/// **For Kafka's port,** [Topics] holds the parts, and each handler gets those that it uses.
/// [MetadataCache] knows the brokers, topics and leaders, and [LocalReplicas] has this node's
/// replicas. [ClusterAdmin] changes topics, and [ConfigRepository] describes settings.
/// [GroupsPartition] finds the coordinator, and [Transactions] also gives producers their ids.
///
/// **Design.** The `catalogue` says which partitions exist and where their replicas belong. It is
/// replicated in the default log's group, and changed by compare-and-set, with the choices of
/// `placement`. Everything else makes the cluster match the catalogue: on each node `decisions`
/// chooses the steps, without clock or thread, and `replicas` takes them. Heartbeats of many groups
/// would keep an idle node busy, so they are rare, and an idle partition has none. Instead each
/// node asks every other node what has changed (`cluster`).
///
/// Every append and every read of a client goes through `partition`. What Kafka's port stores is
/// kept in this module, so that every node can hold every replica: `groups`, `transactions`, and
/// the users and rules of `access`. This package connects those packages, and none of them uses it.
///
/// **Services.** [LogsService] routes each gRPC call of a client, on that call's thread: to the
/// replica on this node, to another node ([ProxiedCall]), or to the [Administration]. [TopicBatch]
/// collects the changes of a request for both protocols, [TopicDraft] applies them, and
/// [TopicChanges] commits them. A change of a topic is one change of the catalogue, so it reaches
/// all of the topic's partitions or none. [Transactions] routes the calls between the coordinator
/// and the partitions.
///
/// **Backups.** [MomentSearch] explains the design, and makes no call itself. [BackupSources] makes
/// its calls to the nodes, where [PinnedSnapshots] keeps the files. Chapter 10 reads the result
/// through [Moment], and writes the backup's format. There was a moment at which each log had
/// committed exactly the entries of its snapshot.
///
/// **Expiry.** After a restore or a recovery, [StoppedClock] holds back all deletion by age, and
/// [DueData] lists what is due afterwards. The operator may extend or release that hold, and
/// [Expiry] starts the catalogue's `AgeClock` again. The hold is part of the catalogue, and the
/// restore writes it before any node can start. No node deletes by age before its catalogue is
/// current.
///
/// **Warnings.** [NodeWatch] measures the node's disk, CPU wait, log-ins, zone and shared limits,
/// and [Warning] has the thresholds and the sentences. Only the node itself judges its
/// measurements. The alerts, the dashboard and the console show that judgement, and no request
/// waits for a measurement.
///
/// **Reach.** [ReachCheck] asks whether a client that follows the advertised addresses reaches this
/// node ([AddressFaults]), and accepts its certificate (chapter 5's `CertificateWatch`). A finding
/// rests on the node's settings, its files and the reports of the nodes that are up. The node calls
/// no advertised address, because behind a mapped port or a load balancer it would see something
/// other than its clients do.
///
/// **What it leaves out.**
///
/// - Balancing by itself, or by load. An operator starts a rebalance, which counts replicas.
/// - Shared syncs. Each partition has its own files, so appends to many partitions cost more than
///   to one.
/// - More than nine nodes. Every node votes on the catalogue, and asks every other for reports.
/// - Opening a replica without a majority of all nodes: a node must know first that its catalogue
///   is current.
@NullMarked
package proglog.topics;

import org.jspecify.annotations.NullMarked;
