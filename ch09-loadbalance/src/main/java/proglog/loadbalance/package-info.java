/// The client of a cluster: it sends appends to the leader and reads to the followers, and retries
/// after failures. Programs start with [Proglog].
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
/// Retries live above the channel, because only the caller knows what is safe to retry. A
/// [Producer] numbers its batches, and its [BatchQueue] resends unacknowledged batches in order,
/// with the same sequence numbers. The leader discards duplicates, so the producer is idempotent. A
/// [Consumer] counts what it has returned, and its [ResumingCursor] asks another server for the
/// next offset.
///
/// ## The classes
///
/// Read those above first. The others are for:
///
/// - **Topics.** A [Topic] has a [TopicProducer] and a [TopicConsumer]. Each of its partitions is a
///   [NamedLog] of [Message]s, and [Logs] manages them. [PartitionChannel] turns a call for the
///   default log into one for a partition, and [PartitionPlaces] knows where that is.
/// - **Sending.** [SendBuffer] bounds what a producer holds, [SenderLogic] decides what it does
///   next, and [SendResults] tells the caller.
/// - **Failures.** [RetryingLog] retries single calls, with [Attempts] and a [Backoff].
///   [StallWatch] and [Silence] notice a server that does not respond, and [Detour] avoids it.
/// - **The server's side.** [ClusterService] tells clients the servers, and keeps their positions.
///
/// ## What it leaves out
///
/// - Partitions. One log has one leader, so more servers raise append throughput only with several
///   logs ([NamedLog], which the broker serves).
/// - Consumer groups. The cluster stores a position for each name, but does not divide records
///   among consumers.
/// - Producer ids that outlive a process. A program that crashes and sends its values again stores
///   them twice.
/// - A proxy. A client must reach every server, and keeps two connections to each.
/// - Fresh reads by default. A follower may lag; a client waits only for what it has seen itself.
@NullMarked
package proglog.loadbalance;

import org.jspecify.annotations.NullMarked;
