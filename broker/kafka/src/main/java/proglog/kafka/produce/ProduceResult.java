package proglog.kafka.produce;

import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import proglog.LogUnavailableException;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.partition.Partition;
import proglog.topics.partition.ProducerRejection;

/// Writes the failure of one batch into its `response`, as one of Kafka's errors. Not thread-safe.
record ProduceResult(PartitionProduceResponse response, PipelineOrder.Place place) {

    /// Runs `work`, and returns whether it has succeeded.
    boolean attempt(Runnable work) {
        ApiError error = KafkaErrors.ofPartition(work);
        if (error.isFailure()) {
            response.setErrorCode(error.error().code()).setErrorMessage(error.message());
            place.failed(error.error());
        }
        return error.isSuccess();
    }

    /// The same for work on `partition`. If that rejects the batch although this node leads, as
    /// with a full disk, the producer must not look for another leader.
    boolean attempt(Partition partition, Runnable work) {
        return attempt(() -> {
            try {
                work.run();
            } catch (IllegalArgumentException rejection) {
                throw errorOf(rejection).exception(rejection.getMessage());
            } catch (LogUnavailableException failure) {
                throw partition.leads()
                        ? Errors.NOT_ENOUGH_REPLICAS.exception(failure.getMessage())
                        : failure;
            }
        });
    }

    private static Errors errorOf(IllegalArgumentException rejection) {
        return ProducerRejection.of(rejection)
                .map(refusal ->
                        switch (refusal) {
                            case GAP -> Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
                            case OLD_EPOCH -> Errors.INVALID_PRODUCER_EPOCH;
                            // All clients retry this error.
                            case FORGOTTEN, NO_TRANSACTION -> Errors.NOT_ENOUGH_REPLICAS;
                            case TOO_MANY_ABORTS -> Errors.POLICY_VIOLATION;
                        })
                .orElse(Errors.UNKNOWN_SERVER_ERROR);
    }

    /// Fails if a batch has failed. As in Kafka, a producer with `acks=0` learns of that only by
    /// the closed connection.
    static void requireStored(ProduceResponseData response, TopicIds ids) {
        for (TopicProduceResponse topic : response.responses()) {
            for (PartitionProduceResponse result : topic.partitionResponses()) {
                if (result.errorCode() != Errors.NONE.code()) {
                    ApiError error = new ApiError(result.errorCode(), result.errorMessage());
                    throw new IllegalStateException(
                            "a batch with acks=0 for partition %s of '%s' has failed, and the batches behind it are lost; use acks=all to receive such errors. %s: %s"
                                    .formatted(
                                            result.index(),
                                            name(topic, ids),
                                            error.error(),
                                            error.messageWithFallback()));
                }
            }
        }
    }

    private static String name(TopicProduceResponse topic, TopicIds ids) {
        return topic.name().isEmpty()
                ? ids.name(topic.topicId()).orElseGet(topic.topicId()::toString)
                : topic.name();
    }
}
