package proglog.kafka.transactions;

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
import proglog.kafka.groups.GroupsApi;
import proglog.kafka.produce.Presence;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.TransactionErrors;
import proglog.kafka.transactions.LateRequests.Sent;
import proglog.kafka.transactions.LateRequests.Step;
import proglog.topics.MetadataCache;
import proglog.topics.Transactions;
import proglog.topics.access.Need;
import proglog.topics.v1.Group;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ProducerEpoch;

/// Serves the requests by which a producer begins and ends its transactions. Thread-safe.
public record TransactionsApi(
        MetadataCache metadata, Transactions transactions, LateRequests late) {

    private static final short BUMPS_FROM = 5; // KIP-890
    private static final Duration REFRESH = Duration.ofSeconds(1);

    static Deadline deadline() {
        return Deadline.after(Limits.PATIENCE);
    }

    /// Rejects a caller that may not write with the transactional id `id`.
    static void require(String id, Caller caller) {
        caller.require(Need.TRANSACT, id);
        if (id.isEmpty() || id.length() > Limits.TRANSACTIONAL_ID_CHARACTERS) {
            throw Errors.INVALID_REQUEST.exception(
                    "a transactional id has 1 to %s characters"
                            .formatted(Limits.TRANSACTIONAL_ID_CHARACTERS));
        }
    }

    public InitProducerIdResponseData init(
            InitProducerIdRequestData request, Caller caller, Presence presence) {
        var response =
                new InitProducerIdResponseData().setProducerId(-1).setProducerEpoch((short) -1);
        ApiError error = TransactionErrors.of(() -> init(request, caller, presence, response));
        return response.setErrorCode(error.error().code());
    }

    private void init(
            InitProducerIdRequestData request,
            Caller caller,
            Presence presence,
            InitProducerIdResponseData response) {
        String id = request.transactionalId();
        require(id, caller);
        if ((request.producerId() == -1) != (request.producerEpoch() == -1)) {
            throw Errors.INVALID_REQUEST.exception("only one of producer id and epoch is set");
        }
        ProducerEpoch named =
                TransactionErrors.producer(request.producerId(), request.producerEpoch());
        Optional<ProducerEpoch> present = Optional.of(named).filter(one -> one.getId() != -1);
        late.ifTimely(
                present.isPresent() ? Step.BUMP : Step.START,
                new Sent(id, named, request, presence),
                () -> {
                    ProducerEpoch producer =
                            transactions.init(
                                    id,
                                    caller.principal(),
                                    request.transactionTimeoutMs(),
                                    present,
                                    deadline());
                    response.setProducerId(producer.getId())
                            .setProducerEpoch((short) producer.getEpoch());
                });
    }

    /// Adds all partitions or none.
    public AddPartitionsToTxnResponseData addPartitions(
            AddPartitionsToTxnRequestData request, Caller caller, Presence presence) {
        String id = request.v3AndBelowTransactionalId();
        require(id, caller);
        var response = new AddPartitionsToTxnResponseData();
        List<PartitionEntry> partitions = new ArrayList<>();
        List<AddPartitionsToTxnPartitionResult> valid = new ArrayList<>();
        if (request.v3AndBelowTopics().stream()
                .anyMatch(topic ->
                        topic.partitions().stream()
                                .anyMatch(index ->
                                        metadata.partition(topic.name(), index).isEmpty()))) {
            var _ = KafkaErrors.ofTopic(() -> metadata.refresh(Deadline.after(REFRESH)));
        }
        boolean areAllValid = true;
        for (var topic : request.v3AndBelowTopics()) {
            var ofTopic = new AddPartitionsToTxnTopicResult().setName(topic.name());
            response.resultsByTopicV3AndBelow().add(ofTopic);
            for (int index : topic.partitions()) {
                var result = new AddPartitionsToTxnPartitionResult().setPartitionIndex(index);
                ApiError error =
                        KafkaErrors.ofGroup(() -> {
                            caller.require(Need.PRODUCE, topic.name());
                            caller.meet(topic.name(), index);
                            partitions.add(
                                    metadata.partition(topic.name(), index)
                                            .orElseThrow(() -> KafkaErrors.unknown(metadata)));
                            valid.add(result);
                        });
                areAllValid &= error.isSuccess();
                ofTopic.resultsByPartition()
                        .add(result.setPartitionErrorCode(error.error().code()));
            }
        }
        ProducerEpoch producer =
                TransactionErrors.producer(
                        request.v3AndBelowProducerId(), request.v3AndBelowProducerEpoch());
        Sent sent = new Sent(id, producer, request, presence);
        Runnable add = () -> transactions.add(id, producer, partitions, deadline());
        Errors error =
                areAllValid
                        ? TransactionErrors.of(() -> late.ifTimely(Step.ADD, sent, add)).error()
                        : Errors.OPERATION_NOT_ATTEMPTED;
        valid.forEach(result -> result.setPartitionErrorCode(error.code()));
        return response;
    }

    public AddOffsetsToTxnResponseData addGroup(
            AddOffsetsToTxnRequestData request, Caller caller, Presence presence) {
        String id = request.transactionalId();
        ProducerEpoch producer =
                TransactionErrors.producer(request.producerId(), request.producerEpoch());
        Group group = Group.newBuilder().setName(request.groupId()).build();
        Runnable add =
                () ->
                        transactions.commitOffsets(
                                id, producer, group, true, Supplier::get, deadline());
        ApiError error =
                TransactionErrors.of(() -> {
                    require(id, caller);
                    GroupsApi.requireForCommits(request.groupId(), caller);
                    late.ifTimely(Step.ADD, new Sent(id, producer, request, presence), add);
                });
        return new AddOffsetsToTxnResponseData().setErrorCode(error.error().code());
    }

    /// Responds once a majority has the decision. The partitions get their markers after that.
    public EndTxnResponseData end(
            EndTxnRequestData request, short version, Caller caller, Presence presence) {
        var response = new EndTxnResponseData();
        String id = request.transactionalId();
        ProducerEpoch producer =
                TransactionErrors.producer(request.producerId(), request.producerEpoch());
        boolean supportsEpochBump = version >= BUMPS_FROM;
        Runnable end =
                () -> {
                    ProducerEpoch next =
                            transactions.end(
                                    id,
                                    producer,
                                    request.committed(),
                                    supportsEpochBump,
                                    deadline());
                    response.setProducerId(next.getId()).setProducerEpoch((short) next.getEpoch());
                };
        ApiError error =
                TransactionErrors.of(() -> {
                    require(id, caller);
                    if (supportsEpochBump) { // the epoch says which transaction the request means
                        end.run();
                    } else {
                        late.ifTimely(
                                request.committed() ? Step.COMMIT : Step.ABORT,
                                new Sent(id, producer, request, presence),
                                end);
                    }
                });
        return response.setErrorCode(error.error().code());
    }
}
