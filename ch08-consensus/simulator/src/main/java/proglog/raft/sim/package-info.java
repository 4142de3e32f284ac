/// A simulator that looks for mistakes in [proglog.raft], and tells those it finds as a story.
///
/// Start with [Simulation]; [SimulatedCluster] is the world it acts in, [SafetyProperties] and
/// [ClientHistory] are what must hold in it, and a [Referee] finds the first step that breaks a
/// rule. [Simulator] runs the same on a Raft from an empty class, and before that the scripts of
/// [Probes] and [Race]. Last come the combinations of [Encounters] and [Divergence]. An [Origin]
/// lets any run begin with large terms and indexes.
@NullMarked
package proglog.raft.sim;

import org.jspecify.annotations.NullMarked;
