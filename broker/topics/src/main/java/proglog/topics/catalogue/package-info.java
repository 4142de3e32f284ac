/// The cluster's metadata, and the limits that all partitions of a node share. Start with
/// [Catalogue], to which one thread applies the commands. This package uses no other package of the
/// module but its messages.
///
/// **Metadata.** The catalogue has a `PartitionEntry` for each partition, with a `ReplicaEntry` for
/// each replica ([Assignments]). [PartitionNames] groups partitions into topics, and [PartitionIds]
/// allocates their ids. [History] has a partition's recoveries, by which committed offsets and
/// consumers are rewound. Whatever deletes by age asks the [AgeClock] for its limit. [SettingRule]
/// lists the settings of a topic, [ClusterFormat] the formats, and [CommandKind] the commands.
///
/// **Disk space.** The deletion of a topic is an entry of the default log, so a full disk must have
/// room for that entry. [DiskAdmission] rejects appends early, as [DiskSpace] says. The thread of
/// `DiskWatch` keeps that measurement current.
///
/// **Shares.** [Holdings] decides who pays when a limit that many clients share is nearly full. It
/// has no clock or thread, and each limit counts its entries there by their [Holder].
/// `docs/reference/limits.md` lists those limits.
///
/// **Invariants.**
///
/// - The catalogue is replicated in the default log's Raft group. A change takes effect only if
///   each partition in it still has the revision that its author saw. The catalogue itself gives a
///   new partition its id.
/// - A full disk still has room for each command that frees room or ends a transaction. Only those
///   pass a leader's admission, and they have no records, so every replica may write them into the
///   margin and the reserve.
/// - Only the principal that holds the most of a limit is evicted, and it is rejected before any
///   other. Its share always leaves room for the others.
@NullMarked
package proglog.topics.catalogue;

import org.jspecify.annotations.NullMarked;
