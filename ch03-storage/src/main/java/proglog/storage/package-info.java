/// A log in files that returns every acknowledged record after a crash, or says which file is
/// damaged and where.
///
/// **Design.** Records are packed into [Frame]s of about 4 KiB, each with one [Checksum]. A [Store]
/// is a file of frames, and an [Index] says where each frame begins. The two are a [Segment], and a
/// [SegmentedLog] is a list of segments, of which only the last is written. The store is the truth:
/// an index that is missing or damaged is rebuilt from it.
///
/// An append is written, synced and published, in that order ([LogWriter]), so no reader sees a
/// record that a power cut could remove. Threads that append at the same time share the write and
/// the sync ([GroupCommit]). Readers take no lock.
///
/// Opening reads only the last segment ([Recovery]). Each frame says how far its file was synced
/// when it was written. So a later frame tells corruption, which is reported, from a torn write,
/// which is cut off ([TornWriteCheck]). All file access goes through a [Disk], which tests let
/// fail.
///
/// **What it leaves out, and what that costs.**
///
/// - There is one copy. Damage is found, not repaired; that takes the replicas of chapter 8.
/// - The synced position has no file of its own, which saves a sync for each append. So damage to
///   the last batch of a log that was not closed looks like a torn write, and is cut off.
/// - Opening verifies no sealed segment, so its time does not grow with the log. Damage there is
///   found by the first read, or by `proglog log verify`.
/// - Records have no keys, so there is no compaction. Retention deletes whole segments, and keeps
///   up to one segment more than it must ([Roller]).
/// - Values are not compressed or encrypted. A record costs its size, and whoever can read the
///   files can read the records.
/// - A failed sync is not repeated, because a second one may succeed without the data. The log
///   refuses appends until it is opened again.
@NullMarked
package proglog.storage;

import org.jspecify.annotations.NullMarked;
