/// The interface of a commit log, which every chapter implements or uses. Start with [CommitLog],
/// then read [InMemoryLog], the simplest implementation.
///
/// ## Design
///
/// A log is a list of records that only grows. The thread that holds the write lock assigns the
/// offsets, so all appends are totally ordered. That thread stores a whole [Batch] and then moves
/// the [HighWaterMark], so a reader sees all of a batch or none of it. Readers at the end wait on
/// that mark. A [LogCursor] has no thread of its own, so an idle cursor costs nothing.
///
/// Calls block, and are meant for virtual threads; a [Deadline] bounds the wait. A log fails in
/// four ways, and each [CommitLogException] tells the caller what it may do next. A caller that
/// does not know whether its append was stored retries it with the same [ProducerSequence], and
/// [Producers] finds the offsets of the original append, which makes the retry idempotent.
///
/// ## The classes
///
/// Besides those above, an [Appender] begins a batch without waiting for the one before it, and a
/// [HostPort] names a server. `proglog.http` serves a log. The packages `background`, `limits` and
/// `text` have what the servers and commands of all chapters share, and a first reading can skip
/// them.
///
/// ## What it leaves out
///
/// - There are no keys, topics or partitions. A total order means that appends are serialized.
/// - Values are opaque bytes, so a reader finds a record only by its offset or its time.
/// - [Producers] remembers a bounded number of batches. The retry of an older batch fails with an
///   unknown outcome, because the log does not guess.
/// - [InMemoryLog] grows without bound and ends with its process. Chapter 3 keeps records in files.
/// - [Consistency] hardly matters without replicas. It is here so that chapter 8 needs no other
///   interface.
@NullMarked
package proglog;

import org.jspecify.annotations.NullMarked;
