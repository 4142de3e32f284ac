/// The loads of a typical application of Kafka: keyed JSON events, compressed or not, in one
/// partition or many.
@NullMarked
package proglog.bench.compare.events;

import org.jspecify.annotations.NullMarked;
