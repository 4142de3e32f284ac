package proglog.kafka.admin;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ApiError;
import proglog.Deadline;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.kafka.fetch.Envelopes;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.LocalReplicas;
import proglog.topics.MetadataCache;
import proglog.topics.access.Need;
import proglog.topics.partition.Partition;

/// Lists the idempotent producers of the partitions of which this node has a replica. Thread-safe.
record ProducersApi(MetadataCache metadata, LocalReplicas replicas) {

    // Each timestamp costs a read. After this time, a response leaves the remaining ones unknown.
    private static final Duration READING = Duration.ofSeconds(5);

    DescribeProducersResponseData describe(DescribeProducersRequestData request, Caller caller) {
        Deadline deadline = Deadline.after(READING);
        var response = new DescribeProducersResponseData();
        var selected =
                PartitionSelection.of(
                        request.topics(), one -> one.name(), one -> one.partitionIndexes());
        for (var topic : selected.resolve(metadata, caller).entrySet()) {
            var ofTopic = new DescribeProducersResponseData.TopicResponse().setName(topic.getKey());
            response.topics().add(ofTopic);
            for (int index : topic.getValue()) {
                var result =
                        new DescribeProducersResponseData.PartitionResponse()
                                .setPartitionIndex(index);
                ApiError error =
                        KafkaErrors.ofPartition(() -> {
                            caller.require(Need.CONSUME, topic.getKey());
                            caller.meet(topic.getKey(), index);
                            Partition partition = replica(topic.getKey(), index);
                            result.setActiveProducers(producers(partition, deadline));
                        });
                result.setErrorCode(error.error().code()).setErrorMessage(error.message());
                ofTopic.partitions().add(result);
            }
        }
        return response;
    }

    private Partition replica(String topic, int index) {
        return metadata.partition(topic, index)
                .flatMap(replicas::open)
                .orElseGet(() -> KafkaErrors.led(metadata, replicas, topic, index));
    }

    // Kafka shows a coordinator's epoch once a marker has brought one, and tools pass it to an
    // abort. Here an abort needs none.
    private static int coordinatorEpoch(Partition partition, long producer) {
        return partition.transactions().hasEndedAny(producer) ? 0 : -1;
    }

    private static List<ProducerState> producers(Partition partition, Deadline deadline) {
        Map<Long, Long> starts = new HashMap<>();
        partition.transactions().open().stream()
                .filter(open -> open.getOffsetsCount() > 0)
                .forEach(open ->
                        starts.put(open.getBegin().getProducer().getId(), open.getOffsets(0)));
        return partition.producers().stream()
                .map(one ->
                        new ProducerState()
                                .setProducerId(one.id())
                                .setProducerEpoch(one.epoch())
                                .setLastSequence(one.lastSequence())
                                .setLastTimestamp(timestamp(partition, one.lastOffset(), deadline))
                                .setCurrentTxnStartOffset(starts.getOrDefault(one.id(), -1L))
                                .setCoordinatorEpoch(coordinatorEpoch(partition, one.id())))
                .toList();
    }

    private static long timestamp(Partition partition, long offset, Deadline deadline) {
        try {
            return deadline.hasPassed()
                    ? RecordBatch.NO_TIMESTAMP
                    : partition
                            .find(new OffsetRange(offset, offset + 1), _ -> true)
                            .map(Envelopes::timestamp)
                            .orElse(RecordBatch.NO_TIMESTAMP);
        } catch (OffsetOutOfRangeException _) { // the record has been removed
            return RecordBatch.NO_TIMESTAMP;
        }
    }
}
