/// Three nodes, against Kafka. Start with [CompareBench].
@NullMarked
package proglog.bench.compare;

import org.jspecify.annotations.NullMarked;
