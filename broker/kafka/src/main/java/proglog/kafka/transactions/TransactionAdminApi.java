package proglog.kafka.transactions;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import proglog.kafka.network.RequestParts;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.ClientPattern;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.TransactionErrors;
import proglog.topics.MetadataCache;
import proglog.topics.Transactions;
import proglog.topics.access.Need;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.TransactionState;

/// Lists, describes and aborts transactions, as `kafka-transactions` asks. Thread-safe.
public record TransactionAdminApi(MetadataCache metadata, Transactions transactions) {

    private static final Set<String> STATES =
            Set.of(
                    "Empty",
                    "Ongoing",
                    "PrepareCommit",
                    "PrepareAbort",
                    "CompleteCommit",
                    "CompleteAbort",
                    "Dead",
                    "PrepareEpochFence");

    private static String name(TransactionState state) {
        return switch (state.getPhase()) {
            case PHASE_EMPTY -> "Empty";
            case PHASE_ONGOING -> "Ongoing";
            case PHASE_PREPARE_COMMIT -> "PrepareCommit";
            case PHASE_PREPARE_ABORT -> "PrepareAbort";
            case PHASE_COMPLETE_COMMIT -> "CompleteCommit";
            case PHASE_COMPLETE_ABORT -> "CompleteAbort";
            case PHASE_UNSPECIFIED, UNRECOGNIZED -> "Dead";
        };
    }

    private static long began(TransactionState state) {
        return state.getBeganMillis() == 0 ? -1 : state.getBeganMillis();
    }

    public ListTransactionsResponseData list(ListTransactionsRequestData request, Caller caller) {
        var response = new ListTransactionsResponseData();
        ApiError error =
                TransactionErrors.of(() -> {
                    Predicate<TransactionState> isWanted = filter(request);
                    response.setUnknownStateFilters(
                                    request.stateFilters().stream()
                                            .filter(state -> !STATES.contains(state))
                                            .distinct()
                                            .toList())
                            .setTransactionStates(
                                    transactions.list(TransactionsApi.deadline()).stream()
                                            .filter(
                                                    isWanted.and(state ->
                                                            caller.has(
                                                                    Need.SEE_TRANSACTION,
                                                                    state.getId())))
                                            .map(state ->
                                                    new ListTransactionsResponseData
                                                                    .TransactionState()
                                                            .setTransactionalId(state.getId())
                                                            .setProducerId(
                                                                    state.getProducer().getId())
                                                            .setTransactionState(name(state)))
                                            .toList());
                });
        return response.setErrorCode(error.error().code());
    }

    private static Predicate<TransactionState> filter(ListTransactionsRequestData request) {
        Set<String> states = new HashSet<>(request.stateFilters());
        Set<Long> producers = new HashSet<>(request.producerIdFilters());
        Predicate<String> matches = pattern(request);
        long now = System.currentTimeMillis();
        return state ->
                (states.isEmpty() || states.contains(name(state)))
                        && (producers.isEmpty() || producers.contains(state.getProducer().getId()))
                        && (request.durationFilter() < 0
                                || now - began(state) > request.durationFilter())
                        && matches.test(state.getId());
    }

    private static Predicate<String> pattern(ListTransactionsRequestData request) {
        String pattern = request.transactionalIdPattern();
        return pattern == null || pattern.isEmpty()
                ? _ -> true
                : ClientPattern.compile(pattern)::matches;
    }

    public DescribeTransactionsResponseData describe(
            DescribeTransactionsRequestData request, Caller caller) {
        var response = new DescribeTransactionsResponseData();
        RequestParts parts = new RequestParts(TransactionErrors::of);
        for (String id : request.transactionalIds().stream().distinct().toList()) {
            var result =
                    new DescribeTransactionsResponseData.TransactionState().setTransactionalId(id);
            parts.add(
                    () -> {
                        caller.require(Need.SEE_TRANSACTION, id);
                        if (id.isEmpty()) {
                            throw Errors.INVALID_REQUEST.exception("the transactional id is empty");
                        }
                        describe(
                                transactions
                                        .describe(id, TransactionsApi.deadline())
                                        .orElseThrow(Errors.TRANSACTIONAL_ID_NOT_FOUND::exception),
                                result,
                                caller);
                    },
                    error -> result.setErrorCode(error.error().code()));
            response.transactionStates().add(result);
        }
        parts.run();
        return response;
    }

    private void describe(
            TransactionState state,
            DescribeTransactionsResponseData.TransactionState result,
            Caller caller) {
        result.setProducerId(state.getProducer().getId())
                .setProducerEpoch((short) state.getProducer().getEpoch())
                .setTransactionState(name(state))
                .setTransactionTimeoutMs(state.getTimeoutMillis())
                .setTransactionStartTimeMs(began(state));
        for (String topic :
                state.getPartitionsMap().values().stream()
                        .map(PartitionNames::topic)
                        .distinct()
                        .sorted()
                        .filter(caller::sees)
                        .toList()) {
            TopicData shown = new TopicData().setTopic(topic);
            List<PartitionEntry> partitions = metadata.partitions(topic);
            for (int index = 0; index < partitions.size(); index++) {
                if (state.containsPartitions(partitions.get(index).getId())) {
                    shown.partitions().add(index);
                }
            }
            result.topics().add(shown);
        }
    }

    /// Serves `WriteTxnMarkers`. Kafka would abort the transaction in the named partition only,
    /// which tears it. Here the coordinator aborts it in all.
    public WriteTxnMarkersResponseData abort(WriteTxnMarkersRequestData request, Caller caller) {
        caller.require(Need.ABORT_IN_SOME_TOPIC);
        var response = new WriteTxnMarkersResponseData();
        RequestParts parts = new RequestParts(KafkaErrors::ofPartition);
        for (WritableTxnMarker marker : request.markers()) {
            var ofMarker = new WritableTxnMarkerResult().setProducerId(marker.producerId());
            response.markers().add(ofMarker);
            for (var topic : marker.topics()) {
                var ofTopic = new WritableTxnMarkerTopicResult().setName(topic.name());
                ofMarker.topics().add(ofTopic);
                for (int index : topic.partitionIndexes()) {
                    var result = new WritableTxnMarkerPartitionResult().setPartitionIndex(index);
                    ofTopic.partitions().add(result);
                    parts.add(
                            () -> abort(marker, topic.name(), index, caller),
                            error -> result.setErrorCode(error.error().code()));
                }
            }
        }
        parts.run();
        return response;
    }

    private void abort(WritableTxnMarker marker, String topic, int index, Caller caller) {
        caller.require(Need.ABORT_IN_TOPIC, topic);
        caller.meet(topic, index);
        if (marker.transactionResult()) {
            throw Errors.INVALID_REQUEST.exception("only its producer can commit a transaction");
        }
        PartitionEntry partition =
                metadata.partition(topic, index).orElseThrow(() -> KafkaErrors.unknown(metadata));
        TransactionErrors.translating(() ->
                transactions.abort(
                        partition,
                        TransactionErrors.producer(marker.producerId(), marker.producerEpoch()),
                        TransactionsApi.deadline()));
    }
}
