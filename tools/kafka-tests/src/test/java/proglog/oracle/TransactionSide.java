package proglog.oracle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import proglog.Background;

/// One broker as a [TransactionStory] sees it. Each method sends a request, and returns what the
/// response tells a client, in words that are the same for both brokers. For one thread only.
final class TransactionSide implements AutoCloseable {

    /// The producer that a request names.
    ///
    /// @param isStranger whether its producer id is not the one that the broker gave to `id`
    record Sender(String id, int epoch, boolean isStranger) {

        String role(int present) {
            if (epoch < 0 || isStranger) {
                return epoch < 0 ? "a new producer" : "a stranger";
            }
            return switch (present - epoch) {
                case -1 -> "a future epoch";
                case 0 -> "the owner";
                case 1 -> "the last epoch";
                default -> "an old epoch";
            };
        }
    }

    static final String OK = Errors.NONE.name();

    /// The timestamp of all records. It lies ahead, so a search finds a marker only from 0 on.
    static final long TIME = System.currentTimeMillis() + Duration.ofMinutes(59).toMillis();

    private static final Set<Errors> RETRIED =
            Set.of(
                    Errors.CONCURRENT_TRANSACTIONS,
                    Errors.COORDINATOR_LOAD_IN_PROGRESS,
                    Errors.COORDINATOR_NOT_AVAILABLE,
                    Errors.NOT_COORDINATOR,
                    Errors.NOT_ENOUGH_REPLICAS);

    private final int port;
    private final Connection connection;
    private final Map<String, Connection> ofProducers = new HashMap<>();
    private final String topic;
    private final String group;
    private final List<StoryPartition> partitions = new ArrayList<>();
    private final Map<String, Long> producerIds = new HashMap<>();
    private final GroupSide members;

    TransactionSide(int port, String topic, String group) {
        this.port = port;
        this.connection = Connection.open(port, "story");
        this.topic = topic;
        this.group = group;
        this.members = new GroupSide(this, topic, group);
        for (int index = 0; index < 2; index++) {
            partitions.add(new StoryPartition(connection, topic, index));
        }
    }

    StoryPartition partition(int index) {
        return partitions.get(index);
    }

    GroupSide group() {
        return members;
    }

    // Retries as a client does. Each producer has a connection of its own.
    ApiMessage call(ApiMessage request, int version) {
        Map<String, Object> fields = Fields.of(request);
        Object id = fields.getOrDefault("transactionalId", fields.get("v3AndBelowTransactionalId"));
        Connection own =
                id instanceof String name
                        ? ofProducers.computeIfAbsent(name, _ -> Connection.open(port, name))
                        : connection;
        AtomicReference<ApiMessage> response = new AtomicReference<>();
        Background.until(() -> {
            response.set(own.call(request, version));
            return errors(Objects.requireNonNull(response.get())).noneMatch(RETRIED::contains);
        });
        return Objects.requireNonNull(response.get());
    }

    private static Stream<Errors> errors(ApiMessage response) {
        return Fields.parts(response)
                .flatMap(part -> Fields.of(part).entrySet().stream())
                .filter(field -> Set.of("errorCode", "partitionErrorCode").contains(field.getKey()))
                .map(field -> Errors.forCode((short) field.getValue()))
                .filter(error -> error != Errors.NONE);
    }

    static String outcome(ApiMessage response) {
        List<String> errors = errors(response).map(Errors::name).distinct().sorted().toList();
        return errors.isEmpty() ? OK : String.join(" ", errors);
    }

    static String outcome(ApiMessage response, String ifSuccess) {
        return outcome(response).equals(OK) ? OK + " " + ifSuccess : outcome(response);
    }

    long producerId(Sender sender) {
        return sender.isStranger() ? 424_242 : producerIds.getOrDefault(sender.id(), 424_242L);
    }

    private String alias(long producerId, String id) {
        return producerId == producerIds.getOrDefault(id, -2L) ? "own id" : "id " + producerId;
    }

    String findCoordinator(String id, int version) {
        var request = new FindCoordinatorRequestData().setKeyType((byte) 1);
        return outcome(
                call(
                        version < 4 ? request.setKey(id) : request.setCoordinatorKeys(List.of(id)),
                        version));
    }

    /// @param sender with the epoch -1 for a new producer
    String init(Sender sender, int timeoutMillis, int version) {
        var request =
                new InitProducerIdRequestData()
                        .setTransactionalId(sender.id())
                        .setTransactionTimeoutMs(timeoutMillis)
                        .setProducerId(sender.epoch() < 0 ? -1 : producerId(sender))
                        .setProducerEpoch((short) sender.epoch());
        var response = (InitProducerIdResponseData) call(request, version);
        if (Facts.isSuccess(response)) {
            producerIds.putIfAbsent(sender.id(), response.producerId());
        }
        return outcome(
                response,
                alias(response.producerId(), sender.id()) + ", epoch " + response.producerEpoch());
    }

    String addPartitions(Sender sender, List<Integer> indexes, int version) {
        var request =
                new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(sender.id())
                        .setV3AndBelowProducerId(producerId(sender))
                        .setV3AndBelowProducerEpoch((short) sender.epoch());
        request.v3AndBelowTopics()
                .add(new AddPartitionsToTxnTopic().setName(topic).setPartitions(indexes));
        return outcome(call(request, version));
    }

    /// @param sequence -1 for a record outside of transactions
    String produce(Sender sender, int index, int sequence, String value, int version) {
        var record = new SimpleRecord(TIME, Utils.utf8(value));
        MemoryRecords records =
                sequence < 0
                        ? MemoryRecords.withRecords(Compression.NONE, record)
                        : MemoryRecords.withTransactionalRecords(
                                Compression.NONE,
                                producerId(sender),
                                (short) sender.epoch(),
                                sequence,
                                record);
        var request =
                new ProduceRequestData()
                        .setTransactionalId(sequence < 0 ? null : sender.id())
                        .setTimeoutMs(60_000)
                        .setAcks((short) -1);
        var data = new PartitionProduceData().setIndex(index).setRecords(records);
        request.topicData()
                .add(
                        new TopicProduceData()
                                .setName(topic)
                                .setTopicId(topicId())
                                .setPartitionData(List.of(data)));
        var response = (ProduceResponseData) call(request, version);
        long offset =
                response.responses().iterator().next().partitionResponses().getFirst().baseOffset();
        return Facts.isSuccess(response) ? OK + " offset " + offset : outcome(response);
    }

    String addOffsets(Sender sender, int version) {
        return outcome(
                call(
                        new AddOffsetsToTxnRequestData()
                                .setTransactionalId(sender.id())
                                .setProducerId(producerId(sender))
                                .setProducerEpoch((short) sender.epoch())
                                .setGroupId(group),
                        version));
    }

    String end(Sender sender, boolean commits, int version) {
        var request =
                new EndTxnRequestData()
                        .setTransactionalId(sender.id())
                        .setProducerId(producerId(sender))
                        .setProducerEpoch((short) sender.epoch())
                        .setCommitted(commits);
        var response = (EndTxnResponseData) call(request, version);
        return outcome(
                response,
                alias(response.producerId(), sender.id()) + ", epoch " + response.producerEpoch());
    }

    /// Aborts a transaction as `kafka-transactions abort` does.
    String abort(Sender sender, int index) {
        var marker =
                new WritableTxnMarker()
                        .setProducerId(producerId(sender))
                        .setProducerEpoch((short) sender.epoch())
                        .setTopics(
                                List.of(
                                        new WritableTxnMarkerTopic()
                                                .setName(topic)
                                                .setPartitionIndexes(List.of(index))));
        return outcome(call(new WriteTxnMarkersRequestData().setMarkers(List.of(marker)), 1));
    }

    /// The state of `id` once its partitions have their markers.
    DescribeTransactionsResponseData.TransactionState settled(String id) {
        var request = new DescribeTransactionsRequestData().setTransactionalIds(List.of(id));
        AtomicReference<DescribeTransactionsResponseData.TransactionState> state =
                new AtomicReference<>();
        Background.until(() -> {
            state.set(
                    ((DescribeTransactionsResponseData) call(request, 0))
                            .transactionStates()
                            .getFirst());
            return !Objects.requireNonNull(state.get()).transactionState().startsWith("Prepare");
        });
        return Objects.requireNonNull(state.get());
    }

    /// @param hidden a topic that is left out
    String describe(String id, String hidden) {
        var state = settled(id);
        return state.errorCode() != 0
                ? Errors.forCode(state.errorCode()).name()
                : "%s, %s, epoch %s, timeout %s, %s, partitions %s"
                        .formatted(
                                state.transactionState(),
                                alias(state.producerId(), id),
                                state.producerEpoch(),
                                state.transactionTimeoutMs(),
                                state.transactionStartTimeMs() < 0 ? "not begun" : "begun",
                                state.topics().stream()
                                        .filter(one -> !one.topic().equals(hidden))
                                        .flatMap(one -> one.partitions().stream())
                                        .sorted()
                                        .toList());
    }

    /// @param ids whose producers the request asks for
    String list(ListTransactionsRequestData filters, List<String> ids, int version) {
        var request =
                filters.duplicate()
                        .setProducerIdFilters(
                                ids.stream()
                                        .map(id -> producerId(new Sender(id, 0, false)))
                                        .toList());
        var response = (ListTransactionsResponseData) call(request, version);
        return outcome(
                response,
                response.transactionStates().stream()
                                .filter(one -> producerIds.containsKey(one.transactionalId()))
                                .map(one ->
                                        "%s %s %s"
                                                .formatted(
                                                        one.transactionalId(),
                                                        one.transactionState(),
                                                        alias(
                                                                one.producerId(),
                                                                one.transactionalId())))
                                .sorted()
                                .toList()
                        + ", unknown "
                        + response.unknownStateFilters());
    }

    /// Where the open transaction of `id` begins in a partition.
    String describeProducer(String id, int index) {
        return partition(index).start(producerId(new Sender(id, 0, false)));
    }

    @Override
    public void close() {
        ofProducers.values().forEach(Connection::close);
        connection.close();
    }

    Uuid topicId() {
        return StoryPartition.topicId(connection, topic);
    }
}
