package proglog.torture.transactions;

import org.apache.kafka.common.TopicPartition;

/// The end and the last stable offset of a partition. Immutable.
///
/// @param time a granted time after the node had told `end`, and before it was asked for `stable`
record OffsetSample(TopicPartition partition, long time, long end, long stable) {}
