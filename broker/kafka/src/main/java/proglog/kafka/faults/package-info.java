/// Makes the requests of Kafka's clients fail, for their tests (`docs/reference/faults.md`). Start
/// with [FaultyRequests], which lets a fault strike a request. [Faults] has the parts of one node.
///
/// **Design.** This package only chooses. It closes a connection or holds a response back itself,
/// but an error travels with the request's `Caller` as an `InjectedError`. The handler meets it
/// where it resolves that topic, group or session, so the response and the order of batches are the
/// node's own. [Consequences] makes an error about a member or a producer true.
///
/// **Rules.** [FaultRoute] keeps the [FaultRules] over HTTP. A [FaultRule]'s [Choice] looks at the
/// [Mentions] of a request. [Places] says which rules are possible, and where an error belongs.
///
/// **Draws.** By a [DrawPlan], [Draws] strikes some of the [Occasions] with a [DrawnFault].
///
/// **Invariant.** Only the node of `proglog dev` has these classes in front of its handlers. A
/// request that no fault chooses passes unchanged.
@NullMarked
package proglog.kafka.faults;

import org.jspecify.annotations.NullMarked;
