/// `proglog bench partitions`: what many idle partitions cost, beside Kafka.
///
/// Start with [PartitionsRun], which has the order of the measurements, then [PartitionsTable],
/// which has the aims.
@NullMarked
package proglog.bench.partitions;

import org.jspecify.annotations.NullMarked;
