/// The simulator finds what is wrong, and nothing else.
@NullMarked
package proglog.raft.sim;

import org.jspecify.annotations.NullMarked;
