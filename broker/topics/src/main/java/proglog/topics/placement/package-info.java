/// Decides on which nodes the replicas and leaders belong. Start with [Placement], which places the
/// replicas of one partition, and keeps its choices and the nodes' tallies in a [Draft].
///
/// [BalancePlan] places all partitions, and [Rebalance] takes the next step towards that plan.
/// [ExplicitAssignment] honours the nodes that a client has chosen, and [Replacement] decides what
/// moves without an operator. [UncleanElection] decides from which replica `log recover` goes on.
///
/// **Invariant.** A decision is computed from one catalogue and one round of reports. Nothing here
/// has a thread, and only the [Planner] remembers anything: the caller writes the result into the
/// catalogue.
@NullMarked
package proglog.topics.placement;

import org.jspecify.annotations.NullMarked;
