/// The default engine. SOFAJRaft runs Raft's protocol, and this module gives it a `log`,
/// `snapshots`, a network (`rpc`) and `threads`. Start with [JRaftConsensus], which assembles one
/// member of one Raft group. None of the packages below uses this one.
///
/// **Many groups.** The cluster's own group keeps JRaft's threads. [JRaftGroups] starts the groups
/// of partitions, which have no threads of their own, and [LogCleaning] lets their owner compact
/// and trim them.
///
/// **A member.** [JRaftNode] opens, runs and closes it. [JRaftStateMachine] applies committed
/// entries, and [StateSnapshots] saves and loads the result. [NodeGuard] shows the member to the
/// process's watchdog, which isolates a stalled member and finally fails it ([NodeFailure]). A
/// member rejects all requests until it has started, and it can fail without any of JRaft's locks
/// and threads.
///
/// **Storage.** JRaft writes the Raft log through [SegmentedLogStorage]. [StableStore] has the term
/// and the vote, and [SnapshotDownload] fetches the snapshot of a leader. An entry or a vote is
/// synced before JRaft learns that it is stored. A failed snapshot does not end the node.
///
/// **Membership.** [ConfigurationChanges] changes the voters and transfers leadership, and
/// [EarlyElection] begins an election before the timeout. Only the leader changes the voters, one
/// at a time, and its wait for a new voter ends when that node stalls ([CatchUpWatch]). JRaft knows
/// only addresses, so [NodeDirectory] replicates the names.
///
/// **Expiry.** [Expiry] brings about the snapshots and the new segments that retention needs, and
/// has a diagram of the steps. [SnapshotScheduler] makes JRaft release entries, and [ReservedSpace]
/// keeps room for a snapshot. So a log returns to its limits even if nothing is appended, or the
/// disk is full.
///
/// **Backups.** [NodeFiles] backs up, restores and recovers a node's files. [LinkedSnapshots] takes
/// a snapshot that JRaft does not know of, so a backup releases no entries. [Relocation] gives all
/// nodes of a cluster new addresses, and [BlankFiles] are those of a member that has not started
/// yet. These classes change the Raft log only while the node is stopped.
///
/// **What it leaves out.** Groups share no sync. JRaft is not forked, but the package `internals`
/// reaches into it, and says what an upgrade would break.
@NullMarked
package proglog.consensus.jraft;

import org.jspecify.annotations.NullMarked;
