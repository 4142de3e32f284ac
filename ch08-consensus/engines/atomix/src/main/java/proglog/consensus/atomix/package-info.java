/// The second engine: Atomix's Raft, repaired. Start with [AtomixConsensus], then [AtomixNode] and
/// [DurableAppends]; `docs/decisions/0024` lists what is repaired, and what is not.
@NullMarked
package proglog.consensus.atomix;

import org.jspecify.annotations.NullMarked;
