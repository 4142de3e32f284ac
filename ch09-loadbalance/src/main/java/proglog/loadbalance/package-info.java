/// The client of a cluster: it sends appends to the leader and reads to the followers, and repeats
/// what a failure has left open. Programs start with [Proglog].
///
/// ## Design
///
/// Routing lives inside one gRPC channel, so every stub on that channel follows the leader. Each
/// server pushes the voters, the leader and the term ([ServersStream]). The client listens to all
/// of them ([ServerWatch]), because a dead leader cannot name its successor, and believes the
/// highest term ([ClusterViews], [ClusterResolver]). [RoleBalancer] keeps a connection to each
/// server, and [RolePicker] chooses one for a call by its [RoutingRule]. During an election a call
/// waits.
///
/// Repetition lives above the channel, because only the caller knows what is safe to repeat. A
/// [Producer] numbers its batches, and its [BatchQueue] sends unanswered ones again in their order,
/// with the same numbers; the leader recognises those that it has. A [Consumer] counts what it has
/// returned, and its [ResumingCursor] asks another server for the next offset.
///
/// ## What it leaves out
///
/// - Partitions. One log has one leader, so more servers take more appends only with several logs
///   ([NamedLog], which chapter 10 serves).
/// - Consumer groups. The cluster stores a position for each name, but does not share out records.
/// - Producer ids that outlive a process. A program that crashes and sends its values again stores
///   them twice.
/// - A proxy. A client must reach every server, and keeps two connections to each.
/// - Fresh reads by default. A follower may lag; a client waits only for what it has seen itself.
@NullMarked
package proglog.loadbalance;

import org.jspecify.annotations.NullMarked;
