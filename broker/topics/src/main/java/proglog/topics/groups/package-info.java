/// Stores the members and committed offsets of consumer groups. Start with [GroupStore], to which
/// Raft's thread applies the commands. [OffsetsRetention] decides which offsets have expired, and
/// [IdleGroups] which groups make room.
///
/// **Invariant.** A stored group changes only by a command in the partition `kafka:groups`, so a
/// committed offset is as durable as a record.
///
/// The group protocols are not here, but in `proglog.kafka.groups`.
@NullMarked
package proglog.topics.groups;

import org.jspecify.annotations.NullMarked;
