/// Raft as a state machine without threads, sockets, clocks or files.
///
/// A program tells [Raft] what happens: time passes, a message arrives, a client proposes, the disk
/// has synced. It then takes an [Output]: what to store, to send and to apply. So the same code
/// runs on real nodes (`proglog.consensus.course`) and in a simulator (`proglog.raft.sim`), where a
/// seed decides every delay and crash.
///
/// Read with figure 2 of the Raft paper beside it: `ServerState`, then the roles `Follower`,
/// `Candidate` and `Leader`, then `ServerRules`, which changes between them.
///
/// A message that promises something, a vote or a stored entry, waits until that state is durable.
/// A server sends its own vote and its own acknowledgement to itself in the same way, so its disk
/// needs no special case, and a leader sends entries while it still writes them.
///
/// Ongaro's thesis contributes pre-vote, a leader that steps down without a majority, linearizable
/// reads by a round of heartbeats, leadership transfer, and single-server membership changes.
///
/// The other types are the paper's data ([Message], [LogEntry], [Snapshot], [PersistentState]), and
/// the parts from the thesis ([PreCandidate], [LinearizableReads], [LeaderHandover],
/// [ConfigurationChange]). A reader's own Raft is a [RaftServer], which a [RaftDriver] runs in the
/// place of [Raft].
///
/// What it leaves out, and what that costs:
///
/// - A follower gets one batch of entries at a time. So a long round trip limits the throughput.
/// - The entries after the last snapshot, and the snapshot, are in memory. So a state must be
///   small, and snapshots frequent.
/// - There are no leases. So a linearizable read costs a round trip, and relies on no clock.
/// - There is no joint consensus. So replacing a voter takes two changes.
/// - Servers and their disks are trusted. A disk that loses a synced write can lose committed
///   entries.
@NullMarked
package proglog.raft;

import org.jspecify.annotations.NullMarked;
