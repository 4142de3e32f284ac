/// Coordinates consumer groups, and commits their offsets. Start with [ConsumerGroup], the classic
/// protocol without a thread, a clock or a disk. The [Coordinator] runs all groups on the node that
/// leads their partition, and keeps the results in the topics' `GroupStore`.
///
/// **Requests.** [FindCoordinatorApi] names that node. [GroupsApi] and [EpochGroupsApi] serve the
/// members, and [CommitsApi] and [OffsetFetchApi] their offsets. [ListGroupsApi] lists the groups.
/// After a recovery, the coordinator rebalances the groups that read the truncated partition.
///
/// **The protocol of KIP-848,** in which the coordinator assigns the partitions, is in
/// [EpochGroup], which has no thread, clock or disk either. An [Assignor] computes the [Target],
/// and [Handover] moves a partition from one member to the next. [EpochGroups] loads and stores
/// these groups. While a deployment changes a group's protocol, a [Migration] gives the group
/// member epochs, and [ClassicMembers] serves the members that still use the classic protocol.
///
/// **Limits.** [GroupRoom] limits the groups' memory. [GroupSweep] chooses what has expired, and
/// [GroupEviction] what must make room. [GroupRemoval] checks both again under the lock, and
/// deletes it.
///
/// **Invariants.**
///
/// - One lock guards all groups, and changes are proposed under it, so they are stored in the order
///   in which they were validated. Raft's applying thread never takes that lock.
/// - A partition has at most one owner in an [EpochGroup]. A member gets a partition only after the
///   former owner has given it up or was removed.
@NullMarked
package proglog.kafka.groups;

import org.jspecify.annotations.NullMarked;
