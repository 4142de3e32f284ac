/// The checks of Raft from an empty class. The rules and the stories are those of the simulator in
/// `proglog.raft.sim`, which also serves stages 8a to 8g.
@NullMarked
package proglog.course.raft;

import org.jspecify.annotations.NullMarked;
