/// The part of `./learn exam` that runs on the reader's class path. It counts what an append and a
/// failover cost, in runs that give the same counts on any machine.
///
/// ```text
///   AppendCounts    the reader's node on a simulated disk and a GatedRaft ──▶ syncs, entries
///   Promises        the same, with retries, lost entries and power cuts   ──▶ a BrokenPromise
///   FailoverCount   the reader's Raft with the node's election timeout    ──▶ ticks
/// ```
///
/// `RungsTest` in `tools/checks` holds each [Rung] to its model answer, and tries the wrong ways to
/// a low count that are in `course/exam/shortcuts`.
@NullMarked
package proglog.course.exam;

import org.jspecify.annotations.NullMarked;
