package proglog.topics.decisions;

import proglog.topics.v1.PartitionEntry;

/// The state of a node's replica of one partition. An arrow with a name is a [Step].
///
/// ```text
///      ┌────────────────────────── Close ──────────────────────────┐
///      ▼                                                           │
///   Closed ── OnFiles ──▶ Inspected ─────────── Open ──────────▶ Opened
///    ▲ ▲ ▲                 │ │ │ │ ▲ ▲            │
///    │ │ └───── Seed ──────┘ │ │ └─┘ └ OnFiles ─ Corrupt
///    │ │                     │ │ OnFiles, StoreClaim
///    │ └─ Waiting ◀──────────┘ └───── OnFiles ─────────────────▶ Deleted
///    │    until the catalogue changes
///    └─── Failed ◀──────────────────── any other step that fails
///         for 3 s ◀── Close ── Broken ◀── a Close, a Raft member, polls or the core that fail
/// ```
sealed interface ReplicaLife {

    /// The core knows nothing about the files.
    record Closed() implements ReplicaLife {}

    /// The [FilePlan] of `files` says what follows.
    record Inspected(FileView files) implements ReplicaLife {}

    /// The replica could not be opened with `files`.
    record Corrupt(FileView files, String corruption) implements ReplicaLife {}

    /// The replica is fenced, or is leaving without its files. No step is due while the catalogue
    /// has `partition`.
    record Waiting(PartitionEntry partition) implements ReplicaLife {}

    /// The replica takes part in its Raft group.
    record Opened(OpenReplica replica) implements ReplicaLife {}

    /// The replica may be open, but is out of service. It is closed at `closeNanos`.
    record Broken(long closeNanos) implements ReplicaLife {}

    /// The replica is closed, and starts over at `retryNanos`.
    record Failed(long retryNanos) implements ReplicaLife {}

    /// The files are gone, and the core forgets the replica.
    record Deleted() implements ReplicaLife {}
}
