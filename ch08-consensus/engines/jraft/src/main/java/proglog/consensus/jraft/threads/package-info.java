/// Shares threads and timers among Raft groups, and stops the timers of an idle group. Start with
/// [GroupThreads], which lists the pools of [Workers].
///
/// A worker writes to a link after its queued tasks, so the entries of many groups share a write. A
/// group that blocks keeps its thread, and another thread takes over. [Quiescence] stops and
/// restarts a member's timers and heartbeats, and [JRaftTimers] makes the timers of JRaft obey it.
///
/// **Invariant.** A group that blocks does not stop the others, and Raft's safety relies on no
/// timer.
@NullMarked
package proglog.consensus.jraft.threads;

import org.jspecify.annotations.NullMarked;
