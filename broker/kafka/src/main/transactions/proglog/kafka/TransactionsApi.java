package proglog.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import proglog.Deadline;
import proglog.named.Topics;
import proglog.named.v1.Group;
import proglog.named.v1.LogState;
import proglog.named.v1.ProducerEpoch;
import proglog.security.Action;

/// Serves the requests by which a producer begins and ends its transactions. Thread-safe.
record TransactionsApi(Topics topics) {

    private static final short BUMPS_FROM = 5; // KIP-890
    private static final Duration REFRESH = Duration.ofSeconds(1);

    static Deadline deadline() {
        return Deadline.after(Limits.PATIENCE);
    }

    /// Rejects a caller that may not write with the transactional id `id`.
    static void require(String id, Caller caller) {
        caller.requireOnTransaction(id);
        if (id.isEmpty() || id.length() > Limits.GROUP_NAME_CHARACTERS) {
            throw Errors.INVALID_REQUEST.exception(
                    "a transactional id has 1 to %s characters"
                            .formatted(Limits.GROUP_NAME_CHARACTERS));
        }
    }

    InitProducerIdResponseData init(InitProducerIdRequestData asked, Caller caller) {
        var response =
                new InitProducerIdResponseData().setProducerId(-1).setProducerEpoch((short) -1);
        ApiError error =
                TransactionErrors.of(() -> {
                    require(asked.transactionalId(), caller);
                    if ((asked.producerId() == -1) != (asked.producerEpoch() == -1)) {
                        throw Errors.INVALID_REQUEST.exception(
                                "only one of producer id and epoch is set");
                    }
                    Optional<ProducerEpoch> present =
                            Optional.of(
                                            TransactionErrors.producer(
                                                    asked.producerId(), asked.producerEpoch()))
                                    .filter(one -> one.getId() != -1);
                    ProducerEpoch producer =
                            topics.transactions()
                                    .init(
                                            asked.transactionalId(),
                                            asked.transactionTimeoutMs(),
                                            present,
                                            deadline());
                    response.setProducerId(producer.getId())
                            .setProducerEpoch((short) producer.getEpoch());
                });
        return response.setErrorCode(error.error().code());
    }

    /// Adds all partitions or none.
    AddPartitionsToTxnResponseData addPartitions(
            AddPartitionsToTxnRequestData asked, Connection connection) {
        Caller caller = connection.caller();
        String id = asked.v3AndBelowTransactionalId();
        require(id, caller);
        var response = new AddPartitionsToTxnResponseData();
        List<LogState> partitions = new ArrayList<>();
        List<AddPartitionsToTxnPartitionResult> valid = new ArrayList<>();
        if (asked.v3AndBelowTopics().stream()
                .anyMatch(topic ->
                        topic.partitions().stream()
                                .anyMatch(index ->
                                        topics.partition(topic.name(), index).isEmpty()))) {
            var _ = KafkaErrors.ofTopic(() -> topics.refresh(Deadline.after(REFRESH)));
        }
        boolean areAllValid = true;
        for (var topic : asked.v3AndBelowTopics()) {
            var ofTopic = new AddPartitionsToTxnTopicResult().setName(topic.name());
            response.resultsByTopicV3AndBelow().add(ofTopic);
            for (int index : topic.partitions()) {
                var result = new AddPartitionsToTxnPartitionResult().setPartitionIndex(index);
                ApiError error =
                        KafkaErrors.ofGroup(() -> {
                            caller.requireOnTopic(topic.name(), Action.PRODUCE);
                            partitions.add(
                                    topics.partition(topic.name(), index)
                                            .orElseThrow(() -> KafkaErrors.unknown(topics)));
                            valid.add(result);
                        });
                areAllValid &= error.isSuccess();
                ofTopic.resultsByPartition()
                        .add(result.setPartitionErrorCode(error.error().code()));
            }
        }
        ProducerEpoch producer =
                TransactionErrors.producer(
                        asked.v3AndBelowProducerId(), asked.v3AndBelowProducerEpoch());
        Errors error =
                !areAllValid
                        ? Errors.OPERATION_NOT_ATTEMPTED
                        : TransactionErrors.of(() ->
                                        LateEnds.carried(
                                                connection,
                                                topics.transactions()
                                                        .add(id, producer, partitions, deadline())))
                                .error();
        valid.forEach(result -> result.setPartitionErrorCode(error.code()));
        return response;
    }

    AddOffsetsToTxnResponseData addGroup(AddOffsetsToTxnRequestData asked, Connection connection) {
        ApiError error =
                TransactionErrors.of(() -> {
                    require(asked.transactionalId(), connection.caller());
                    GroupsApi.requireForCommits(asked.groupId(), connection.caller());
                    LateEnds.carried(
                            connection,
                            topics.transactions()
                                    .commitOffsets(
                                            asked.transactionalId(),
                                            TransactionErrors.producer(
                                                    asked.producerId(), asked.producerEpoch()),
                                            Group.newBuilder().setName(asked.groupId()).build(),
                                            true,
                                            Supplier::get,
                                            deadline()));
                });
        return new AddOffsetsToTxnResponseData().setErrorCode(error.error().code());
    }

    /// Responds once a majority has the decision. The partitions get their markers after that.
    EndTxnResponseData end(EndTxnRequestData asked, short version, Connection connection) {
        var response = new EndTxnResponseData();
        boolean bumps = version >= BUMPS_FROM;
        ApiError error =
                TransactionErrors.of(() -> {
                    require(asked.transactionalId(), connection.caller());
                    ProducerEpoch next =
                            topics.transactions()
                                    .end(
                                            asked.transactionalId(),
                                            TransactionErrors.producer(
                                                    asked.producerId(), asked.producerEpoch()),
                                            asked.committed(),
                                            bumps,
                                            (ongoing, began) -> {
                                                if (!bumps) {
                                                    LateEnds.requireTimely(
                                                            connection, ongoing, began);
                                                }
                                            },
                                            deadline());
                    response.setProducerId(next.getId()).setProducerEpoch((short) next.getEpoch());
                });
        return response.setErrorCode(error.error().code());
    }
}
