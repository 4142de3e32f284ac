/// The simulator for each stage. It is in the simulator's own package, so that the stages can
/// change without a change of the published API.
@NullMarked
package proglog.raft.sim;

import org.jspecify.annotations.NullMarked;
