/// Raft from an empty class: the answer to the stages from elections to send-snapshots, and to the
/// side trip returning-voter, which adds the number `stay`.
///
/// [MyRaft] has the rules of figures 2 and 13, with one countdown for both timers. [RaftLog] keeps
/// the entries in memory and on the disk alike. A leader sends a follower's entries again with each
/// heartbeat until they are acknowledged, and goes back by one entry for each conflict.
@NullMarked
package mylog.raft;

import org.jspecify.annotations.NullMarked;
