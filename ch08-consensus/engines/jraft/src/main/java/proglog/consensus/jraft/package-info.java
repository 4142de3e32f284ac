/// The default engine. SOFAJRaft runs Raft's protocol, and this package gives it storage, a network
/// and threads. Start with [JRaftConsensus]; a [JRaftNode] is one member of one Raft group.
///
/// **Log.** [RaftLog] keeps entries in chapter 3's log, and JRaft writes it through
/// [SegmentedLogStorage]. Records are stored only there. An [EntryHeader] has the entry's first
/// offset, so [EntrySearch] finds a record, and [CommittedPrefix] says how far readers may go.
/// [JRaftStateMachine] applies committed entries.
///
/// **Snapshots.** [StateSnapshots] writes the state and hard links to the segments, so a snapshot
/// copies no record. It releases entries for [Retention] to delete. A follower that needs released
/// entries fetches the files, and [StagedLog] checks them before they replace its log.
///
/// **Transport.** [PeerRpcClient] calls [PeerRpcServer]. Entries use a link, which is one TLS
/// socket for all groups. Heartbeats, votes and snapshots use gRPC, and so never wait behind
/// entries.
///
/// **Membership.** [ConfigurationChanges] adds or removes one voter at a time. JRaft knows only
/// addresses, so [NodeDirectory] replicates the names.
///
/// **Many groups.** The cluster's own group keeps JRaft's threads. The groups of partitions,
/// [JRaftGroups], have no threads of their own: [PooledQueue] runs JRaft's queues on [Workers], and
/// [ControlStreams] merges their heartbeats. A worker writes to a link after its queued tasks, so
/// the entries of many groups share a write. A group that blocks keeps its thread, and another
/// thread takes over. [Quiescence] stops the timers and heartbeats of an idle group.
///
/// **Watchdog.** [NodeGuard] exposes a group to the process's watchdog, which isolates a stalled
/// member and finally fails it. [Conflicts] rejects a leader that would replace committed entries.
///
/// Left out: groups share no sync. JRaft is not forked, but the source directory `internals`
/// reaches into it. [PrivateMember] lists where, and that directory's README says what an upgrade
/// would break.
@NullMarked
package proglog.consensus.jraft;

import org.jspecify.annotations.NullMarked;
