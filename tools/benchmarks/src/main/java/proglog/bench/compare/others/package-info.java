/// Clusters of Kafka and of Proglog on this machine, which Kafka's client calls.
///
/// Start with [ComparedSystem], the interface for all loads, then [OtherSystems].
@NullMarked
package proglog.bench.compare.others;

import org.jspecify.annotations.NullMarked;
