/// Serves Produce: validates and appends the batches of producers. Start with [ProduceApi], which
/// runs on the connection's thread, and hands each [ProducedBatch] to a `Partition` of the topics.
///
/// A batch is validated once, and stored as its producer sent it, unless its topic asks for another
/// codec ([Recompression]). [Enlistment] opens the producer's transaction in the partitions, and
/// [ProduceResult] turns a failure into one of Kafka's errors.
///
/// [AppendsInFlight] holds what one connection has in flight, with a pipeline for each partition.
/// [PipelineOrder] keeps a batch from overtaking an earlier one that its producer will retry.
///
/// **Invariant.** An acknowledgement means that a majority of the replicas has synced the batch,
/// whatever `acks` says.
@NullMarked
package proglog.kafka.produce;

import org.jspecify.annotations.NullMarked;
