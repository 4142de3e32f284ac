/// Raft's messages and entries as bytes, for the engine `course` and for the simulator.
@NullMarked
package proglog.raft.wire;

import org.jspecify.annotations.NullMarked;
