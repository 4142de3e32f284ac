package proglog.kafka.produce;

import java.util.function.ObjIntConsumer;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import proglog.topics.partition.Partition;

/// Names the records of one request that break a rule of their topic, so that a client can tell
/// them from their neighbours. Not thread-safe.
final class FaultyRecords {

    // The name of a record is far larger than a compressed record. Each batch may name one more.
    private static final int MAX_NAMED = 10_000;

    private int named;

    /// Lists the faults of a batch for `partition` in `response`.
    ObjIntConsumer<String> in(PartitionProduceResponse response, Partition partition) {
        return (reason, index) -> {
            boolean isFirst = response.recordErrors().isEmpty();
            if (isFirst) {
                response.setLogStartOffset(partition.offsets().first());
            }
            if (isFirst || named < MAX_NAMED) {
                named++;
                response.recordErrors()
                        .add(
                                new BatchIndexAndErrorMessage()
                                        .setBatchIndex(index)
                                        .setBatchIndexErrorMessage(reason));
            }
        };
    }
}
