/// Three nodes, against Kafka, etcd and NATS. Start with [CompareBench].
@NullMarked
package proglog.bench.compare;

import org.jspecify.annotations.NullMarked;
