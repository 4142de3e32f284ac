/// Makes the requests of Kafka's clients fail on request, for their tests
/// (`docs/guides/test-with-faults.md`). Start with [FaultyRequests], which applies a [FaultRule] to
/// a request.
///
/// [FaultRoute] keeps the [FaultRules] over HTTP. [TopicFields] finds the topics in a request or a
/// response of any kind.
///
/// **Invariant.** Only the node of `proglog dev` has these classes in front of its handlers. A
/// request that no rule chooses passes unchanged, but for a fetch, which has no session while a
/// rule needs to see its partitions.
@NullMarked
package proglog.kafka.faults;

import org.jspecify.annotations.NullMarked;
