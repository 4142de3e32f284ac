/// A log that is replicated across several nodes. Start with [ReplicatedLog], which runs on any
/// engine: `Consensus` and `StateMachine`, in the engines' half of this package, separate it from
/// Raft.
///
/// **Design.** An append takes this path:
///
/// 1. [AppendRouter] routes the append to the leader ([Forwarding]), and retries while that is
///    safe.
/// 2. [LeaderAppender] proposes it as a [BatchCommand], unless the same batch is in flight or
///    applied.
/// 3. When the command is committed, [LogStateMachine] gives its records their offsets on every
///    node. It only counts: the same commands in the same order give the same offsets.
/// 4. [ReadableOffsets] shows the records to readers when they are on this node's disk, too.
///
/// [Voters] and [VoterChange] turn gossip's members into voters, one change at a time. Read these
/// classes first. The others are for:
///
/// - **Records.** [AppliedRecords] says where they are. With the default engine, Raft's entries are
///   the only copy ([RaftLogReader]); for an engine whose log cannot be read, there is a second one
///   ([CopiedRecords]). [ReadConsistency] waits until a read is as fresh as its caller asked.
/// - **More replicated state.** [Positions] has the positions that consumers save, each by a
///   [PositionCommand]. A [LogExtension] adds state of its own, on which the broker builds its
///   partitions.
/// - **A whole node.** [NodeCommand] starts a [ReplicatedNode], and [NodeWiring] what it has around
///   its log: [NodeChecks] for its health, and a [LeadershipTransfer] before it stops.
/// - **Failures.** [ReplicaReads] reads a corrupt record from another node. [Repair] turns a
///   corrupt disk into an empty one, which then takes the way of the package `rejoin`. [Standstill]
///   finds out that this node stalls.
/// - **Observation.** [ConsensusMetrics] measures the engine, and [ReplicationSpans] continues
///   chapter 6's trace of an append on the leader and in replication.
///
/// Many of these classes are public only for the later chapters. A program needs [ReplicatedLog]
/// and its [ReplicatedLogConfig].
///
/// **What it leaves out, and what that costs.**
///
/// - There is one Raft group, and no partitioning. So every node stores every record, and more
///   nodes make appends no faster.
/// - A read is local unless it asks to be linearizable. So a read may be stale, even on the leader.
/// - Only recent batches with a sequence are deduplicated. For any other batch, an unknown outcome
///   stays unknown, and a retry may store the batch twice.
/// - Without a majority there are no appends. An operator has to recover a cluster that has lost
///   its majority permanently, and may lose records.
@NullMarked
package proglog.consensus;

import org.jspecify.annotations.NullMarked;
