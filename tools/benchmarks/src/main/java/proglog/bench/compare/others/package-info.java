/// Clusters of Kafka, etcd and NATS on this machine, each with its own client.
///
/// Start with [ComparedSystem], the interface for all loads, then [OtherSystems].
@NullMarked
package proglog.bench.compare.others;

import org.jspecify.annotations.NullMarked;
