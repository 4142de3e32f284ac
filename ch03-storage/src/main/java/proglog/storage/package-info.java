/// A durable log in files. After a crash it returns every acknowledged record, or reports which
/// file is corrupt and where.
///
/// **Design.** Records are encoded into [Frame]s of about 4 KiB, each with one [Checksum]. A
/// [Store] is a file of frames, and an [Index] says where each frame begins. A store and its index
/// form a [Segment], and a [SegmentedLog] is a list of segments, of which only the last is written.
/// The store is the source of truth: an index that is missing or corrupt is rebuilt from the store.
///
/// An append is written, synced (`fsync`) and published, in that order ([LogWriter]), so no reader
/// sees a record that a power failure could remove. Threads that append at the same time share the
/// write and the sync ([GroupCommit]). Readers take no lock, and wait only while a file that they
/// need is replaced or truncated ([PortableFiles]).
///
/// Opening a log reads only the last segment ([Recovery]). Each frame records how far its file was
/// synced when the frame was written. So a later frame distinguishes corruption, which is reported,
/// from a torn write, which is truncated ([TornWriteCheck]). All file access goes through a [Disk],
/// into which tests inject faults.
///
/// **The classes.** Read [Frame], [Store], [Index] and [Segment] first, then [LogWriter],
/// [Recovery] and [SegmentedLog]. The commands are in the package `cli`. The other classes are for:
///
/// - Settings and events: [SegmentedLogConfig], [SyncPolicy], [UnsyncedDirectory] and
///   [StorageListener].
/// - The files' formats, and reading them: [StoreHeader], [IndexFooter], [LogLoader] and
///   [SegmentCursor].
/// - Deleting records: [Truncation], and [AgeLimit] with a [RetentionClock] that distrusts the
///   system clock.
/// - Disks that fail: [WriteState] says whether the log may be written to, [LostWrites] repairs a
///   file after a failed sync, and [DurableFiles] makes a change survive a power failure.
/// - Copies, for the snapshots and backups of later chapters: [LogCopy] and [StoreStream].
///
/// **What it leaves out, and what that costs.**
///
/// - The log is not replicated. Corruption is detected, but repair needs the replicas of chapter 8.
/// - The synced position has no file of its own, which saves a sync for each append. So corruption
///   in the last batch of a log that was not closed cleanly looks like a torn write, and is
///   truncated.
/// - Opening a log verifies no sealed segment, so startup time does not grow with the log.
///   Corruption in a sealed segment is detected by the first read, or by `proglog log verify`.
/// - Records have no keys, so this log does not compact; the broker does, into a [SealedStore].
///   Retention deletes whole segments, and keeps up to one segment more than it must ([Roller]).
/// - Values are not compressed or encrypted. A record costs its size, and whoever can read the
///   files can read the records.
/// - A failed sync is not retried, because a second `fsync` may succeed although the data is lost.
///   The log rejects appends until it is reopened.
@NullMarked
package proglog.storage;

import org.jspecify.annotations.NullMarked;
