package proglog.kafka.admin;

import java.time.Duration;
import java.util.OptionalLong;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import proglog.Deadline;
import proglog.kafka.network.RequestParts;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.topics.LocalReplicas;
import proglog.topics.MetadataCache;
import proglog.topics.access.Need;
import proglog.topics.partition.Partition;

/// Trims partitions, as Kafka Streams does with its repartition topics. Thread-safe.
record DeleteRecordsApi(MetadataCache metadata, LocalReplicas replicas) {

    DeleteRecordsResponseData delete(DeleteRecordsRequestData request, Caller caller) {
        Deadline deadline =
                Deadline.after(
                        Duration.ofMillis(
                                Math.max(request.timeoutMs(), Limits.PATIENCE.toMillis())));
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        RequestParts parts = new RequestParts(KafkaErrors::ofPartition);
        for (var topic : request.topics()) {
            var ofTopic = new DeleteRecordsTopicResult().setName(topic.name());
            response.topics().add(ofTopic);
            for (var wanted : topic.partitions()) {
                var result =
                        new DeleteRecordsPartitionResult()
                                .setPartitionIndex(wanted.partitionIndex())
                                .setLowWatermark(-1);
                parts.add(
                        () -> {
                            caller.require(Need.DELETE_RECORDS, topic.name());
                            caller.meet(topic.name(), wanted.partitionIndex());
                            Partition partition =
                                    KafkaErrors.led(
                                            metadata,
                                            replicas,
                                            topic.name(),
                                            wanted.partitionIndex());
                            result.setLowWatermark(trim(partition, wanted.offset(), deadline));
                        },
                        error -> result.setErrorCode(error.error().code()));
                ofTopic.partitions().add(result);
            }
        }
        parts.run();
        return response;
    }

    private static long trim(Partition partition, long offset, Deadline deadline) {
        try {
            return partition
                    .trim(
                            offset == DeleteRecordsRequest.HIGH_WATERMARK
                                    ? OptionalLong.empty()
                                    : OptionalLong.of(offset),
                            deadline)
                    .first();
        } catch (IllegalArgumentException rejection) {
            throw Errors.POLICY_VIOLATION.exception(rejection.getMessage());
        }
    }
}
