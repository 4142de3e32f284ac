/// The checks of the reader's Raft. The rules and the stories are those of the simulator in
/// `proglog.raft.sim`.
@NullMarked
package proglog.course.raft;

import org.jspecify.annotations.NullMarked;
