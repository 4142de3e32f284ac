/// The course's own Raft, [proglog.raft], on real disks and a real network.
///
/// Start with [RaftThread]: it gives Raft its inputs, and does what Raft asks for.
@NullMarked
package proglog.consensus.course;

import org.jspecify.annotations.NullMarked;
