/// Writes, checks and serves the files of snapshots. Start with [SnapshotFiles].
///
/// A snapshot releases entries for retention to delete, and [SnapshotLinks] deletes the links that
/// would keep their segments on the disk. A follower that needs released entries fetches the files
/// from a [SnapshotTransfer]. [SnapshotCheck] checks a copy.
///
/// **Invariant.** Taking a snapshot copies no record: it has the state, and hard links to the
/// segments.
@NullMarked
package proglog.consensus.jraft.snapshots;

import org.jspecify.annotations.NullMarked;
