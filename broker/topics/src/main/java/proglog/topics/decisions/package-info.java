/// Decides when a node's replicas open, vote, become quiescent, move and are deleted. Each
/// [NodeEvent] changes the state of the [NodeCore], and gives a list of [NodeAction]s, which the
/// package `replicas` runs. Start with [NodeCore], and then [ReplicaLife], which has the picture of
/// a replica's states.
///
/// **Invariant.** Nothing here has a clock, a thread, a lock, a file, a socket or a random number,
/// so the same events always give the same actions. `PureDecisionsTest` holds that, and the
/// simulator (`docs/development/simulator.md`) relies on it.
///
/// **A closed replica.** [Lifecycle] decides a replica's next state, and what the node reports
/// about it. [FilePlan] decides whether files are claimed, opened, set aside or deleted. [Birth]
/// says whether a replica is provably new, and may lead its first term without an election
/// (`docs/development/births.md`).
///
/// A replica votes only while the random ticket in its directory is the one in the catalogue, so a
/// node that has lost its files cannot vote twice. Such a node writes a new ticket and is fenced,
/// as a new replica is, until the partition's leader has removed the node from the voters:
///
/// ```text
///   created ─▶ FOUNDER ─┐ files lost
///   moved here ─────────┴─▶ FENCED ─ vote removed ─▶ JOINING ─ caught up ─▶ VOTER
///   restored, recovered ─▶ SEED ─ made the only voter ──────────────────────▶ VOTER
/// ```
///
/// **An open replica.** [OpenReplica] decides on changes of voters ([VoterStep]), transfers of
/// leadership, and whether the replica is in sync ([SyncMark]). It begins an election when a
/// majority of the replicas reports that the leader is gone ([ElectionTurns]). [QuiescenceRule]
/// says when a replica may become *quiescent*, which stops its Raft timers. For the whole node,
/// [Chores] decides when to load and fetch the catalogue, and when to replace the replicas of a
/// lost node.
///
/// **Polls.** The core *polls* an open replica: it reads the Raft state, decides the next steps,
/// and publishes a [ReplicaStatus]. The [Agenda] has only *dirty* replicas polled. A replica is
/// marked dirty by a change in Raft, in the catalogue or in another node's report, and by its
/// alarm. A replica in use has an alarm twice a second. Other replicas that are awake wait a
/// millisecond longer for each such replica of the node, up to three seconds. A quiescent replica
/// has an alarm only for retention and compaction. Apart from that, a node polls the *reports* of
/// all nodes, and *announces* its own report when the others should poll it at once.
///
/// **Failures.** No failure waits for a poll, and none concerns another replica. A replica that the
/// core closes for a failure reports its problem, and starts over after three seconds.
///
/// - A step (`Ended` with `Failed`) is retried after a backoff. After a failed `Close`, only
///   `Close` may follow.
/// - A failed Raft member (`RaftFailed`), or an exception in a decision about a replica, closes the
///   replica.
/// - After any other action for a replica (`ActionFailed`), the core polls again, and closes the
///   replica at the fifth failure in a row.
/// - An exception in a decision about the node marks all replicas dirty in the next period.
///
/// **Steps.** A [Step] waits for the disk or for other nodes. Each kind of step has one of the
/// [Lanes]: a priority queue with a limit on the steps in flight. The step with the highest
/// [Urgency] goes first, and a step that hangs stops counting after 5 or 10 s. A change of voters
/// that has failed twice in a row without progress loses its urgency, so that moves that are stuck
/// let other moves begin. The lanes, by their threads:
///
/// - `log-replica` inspects, creates, opens, closes and deletes replicas: up to 16 at once, and
///   fewer while requests wait for a CPU.
/// - `log-claim` stores the tickets of new replicas in the catalogue: 64.
/// - `log-election` holds elections, deposes leaders that are cut off, and transfers leaderships
///   from a node that stops or has a full disk: 32, and down to 2 for partitions that are not in
///   use, while elections take a second or more.
/// - `log-voters` adds and removes voters: 16.
/// - `log-balance` returns leaderships to the preferred leaders: 8, and none while the node
///   recovers.
/// - `log-entry` proposes an entry, so that a replica of a quiet partition can free its disk: 16.
/// - `log-chore` loads and fetches the catalogue, lists the files, stores the ids of brokers, and
///   replaces lost replicas: one of each kind.
/// - No thread waits for the Raft barrier by which a replica gets in sync: one for each replica.
@NullMarked
package proglog.topics.decisions;

import org.jspecify.annotations.NullMarked;
