package proglog.kafka.produce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.kafka.fetch.Fetched;
import proglog.kafka.network.Connection;
import proglog.kafka.network.EmbeddedClient;
import proglog.kafka.network.MemoryPool;
import proglog.kafka.network.RequestHandler;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.InjectedError;
import proglog.kafka.protocol.LoneBroker;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.RequestedTopic;
import proglog.kafka.protocol.TopicIds;
import proglog.security.Action;
import proglog.security.PrincipalName;
import proglog.security.Subject;
import proglog.topics.LaterRoom;
import proglog.topics.partition.ActiveProducer;
import proglog.topics.partition.Partition;

@Tag("seconds")
final class ProduceApiTest {

    private static final int VERSION = 9;
    private static final SimpleRecord KEYLESS = new SimpleRecord(1, new byte[10]);

    @AutoClose private static LoneBroker broker;
    private static Partition orders;

    private ProduceApi api;
    private int sent;
    private long start; // the end of `orders` before the test

    @AutoClose
    private final EmbeddedClient client = new EmbeddedClient(Action.PRODUCE, this::handle);

    @BeforeAll
    static void createTopic(@TempDir Path directory) throws IOException {
        broker = LoneBroker.start(directory);
        orders = broker.create("orders", Map.of("max.message.bytes", "2000"));
    }

    @BeforeEach
    void createApi() {
        api =
                new ProduceApi(
                        broker.metadata(),
                        broker.topics().replicas(),
                        broker.topics().transactions(),
                        new MemoryPool(1 << 20),
                        new MemoryPool(1 << 20));
        start = orders.log().offsets().next();
    }

    private void handle(Request request, Connection connection) {
        api.begin(
                request,
                (ProduceRequestData) request.body().orElseThrow().data(),
                connection,
                LoneBroker.ARRIVAL);
    }

    private static MemoryRecords batch(SimpleRecord... records) {
        return MemoryRecords.withRecords(Compression.NONE, records);
    }

    private static ProduceRequestData request(MemoryRecords batch, String... topics) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        for (String topic : topics) {
            var partitions = List.of(new PartitionProduceData().setRecords(batch));
            request.topicData()
                    .add(new TopicProduceData().setName(topic).setPartitionData(partitions));
        }
        return request;
    }

    private static ProduceRequestData order() {
        return request(batch(KEYLESS), "orders");
    }

    private static ProduceRequestData order(long producer, int epoch, int sequence) {
        return request(
                MemoryRecords.withIdempotentRecords(
                        Compression.NONE, producer, (short) epoch, sequence, KEYLESS),
                "orders");
    }

    private static List<PartitionProduceResponse> results(EmbeddedClient client) {
        var response = (ProduceResponseData) client.receive();
        return response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .toList();
    }

    private PartitionProduceResponse produce(ProduceRequestData request) {
        client.send(request, VERSION);
        return results(client).getFirst();
    }

    private static Errors error(PartitionProduceResponse result) {
        return Errors.forCode(result.errorCode());
    }

    private long appended() {
        return orders.log().offsets().next() - start;
    }

    private long newProducer(Action permitted) {
        var request = new InitProducerIdRequestData().setTransactionalId(null);
        return api.newProducer(request, EmbeddedClient.caller(permitted)).producerId();
    }

    @Test
    void acknowledgesPipelinedBatchesInOrderWithTheirOffsets() {
        client.send(request(batch(KEYLESS, KEYLESS), "orders"), VERSION);
        client.send(order().setAcks((short) 1), VERSION);

        assertThat(results(client).getFirst().baseOffset()).isEqualTo(start);
        assertThat(results(client).getFirst().baseOffset()).isEqualTo(start + 2);
        assertThat(appended()).isEqualTo(3);
    }

    private static ProduceRequestData byId(String topic) {
        ProduceRequestData request = request(batch(KEYLESS), "");
        request.topicData()
                .forEach(one -> one.setTopicId(TopicIds.of(broker.metadata().partitions(topic))));
        return request;
    }

    @Test
    void theIdOfADeletedTopicNeverReachesANewTopicOfItsName() {
        var _ = broker.create("reborn", Map.of());
        ProduceRequestData old = byId("reborn");
        client.send(old, 13);
        assertThat(error(results(client).getFirst())).isEqualTo(Errors.NONE);
        broker.delete("reborn");
        Partition reborn = broker.create("reborn", Map.of());
        client.send(old, 13);
        client.send(byId("reborn"), 13);

        assertThat(error(results(client).getFirst())).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        assertThat(results(client).getFirst().baseOffset()).isZero();
        assertThat(reborn.offsets().next()).isOne();
    }

    @Test
    void asksTheAclForTheNameOfAnId() {
        try (var consumer = new EmbeddedClient(Action.CONSUME, this::handle)) {
            consumer.send(byId("orders"), 13);

            assertThat(error(results(consumer).getFirst()))
                    .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
            assertThat(appended()).isZero();
        }
    }

    @Test
    void producersThatFillTheMemoryWaitOnlyInTheirTopic() {
        Partition busy = broker.create("busy", Map.of());
        IntFunction<ProduceRequestData> first =
                i ->
                        request(
                                MemoryRecords.withIdempotentRecords(
                                        Compression.NONE, 5000 + i, (short) 0, 0, KEYLESS),
                                "busy");
        IntStream.range(0, 600).forEach(i -> client.send(first.apply(i), VERSION));
        IntStream.range(0, 600).forEach(_ -> results(client));
        api =
                new ProduceApi(
                        broker.metadata(),
                        broker.topics().replicas(),
                        broker.topics().transactions(),
                        new MemoryPool(1 << 20),
                        new MemoryPool(1 << 20),
                        40_000);

        assertThat(error(produce(first.apply(600)))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(produce(first.apply(0)).baseOffset()).as("a retry").isZero();
        assertThat(busy.offsets().next()).isEqualTo(600);
        assertThat(error(produce(order(newProducer(Action.PRODUCE), 0, 0)))).isEqualTo(Errors.NONE);
        Caller sink = EmbeddedClient.caller(Action.PRODUCE);
        Caller billing = new Caller(new Subject("billing"), sink.address(), Optional.empty());
        try (var other = new EmbeddedClient(billing, this::handle)) {
            other.send(first.apply(601), VERSION);
            assertThat(results(other)).map(ProduceApiTest::error).containsExactly(Errors.NONE);
        }
    }

    @Test
    void onlyThePrincipalThatHoldsTheMostLosesItsIdleProducers() {
        Partition shared = broker.create("shared", Map.of());
        IntFunction<ProduceRequestData> first =
                id ->
                        request(
                                MemoryRecords.withIdempotentRecords(
                                        Compression.NONE, id, (short) 0, 0, KEYLESS),
                                "shared");
        Caller sink = EmbeddedClient.caller(Action.PRODUCE);
        Subject namesake = PrincipalName.subject("CN=produce,OU=billing");
        Caller billing = new Caller(namesake, sink.address(), Optional.empty());
        try (var other = new EmbeddedClient(billing, this::handle)) {
            other.send(first.apply(0), VERSION);
            var _ = results(other);
        }
        IntStream.rangeClosed(1, 800).forEach(id -> client.send(first.apply(id), VERSION));
        IntStream.rangeClosed(1, 800).forEach(_ -> results(client));

        assertThat(
                        LaterRoom.of(broker.topics(), 60_000)
                                .obstacleToProducer(
                                        broker.metadata().partition("shared", 0).orElseThrow(),
                                        shared,
                                        801,
                                        sink.principal()))
                .get()
                .asString()
                .startsWith("the principal 'produce' has used up its share");

        LoneBroker.await(() -> shared.producers().size() == 601);
        assertThat(shared.producers())
                .map(ActiveProducer::id)
                .contains(0L, 201L)
                .doesNotContain(200L);
    }

    @Test
    void aPartitionThatFailsDoesNotFailTheOthers() {
        client.send(request(batch(KEYLESS), "missing", "orders"), VERSION);

        assertThat(results(client))
                .map(ProduceApiTest::error)
                .containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.NONE);
        assertThat(appended()).isOne();
    }

    @Test
    void rejectsAClientWithoutPermissionWhetherOrNotTheTopicExists() {
        try (var consumer = new EmbeddedClient(Action.CONSUME, this::handle)) {
            consumer.send(request(batch(KEYLESS), "missing", "orders"), VERSION);

            assertThat(results(consumer))
                    .map(ProduceApiTest::error)
                    .containsOnly(Errors.TOPIC_AUTHORIZATION_FAILED);
            assertThat(appended()).isZero();
        }
    }

    @Test
    void rejectsInvalidAcksATransactionWithoutAnIdAndBatchesAboveTheTopicsLimit() {
        assertThat(error(produce(order().setAcks((short) 2))))
                .isEqualTo(Errors.INVALID_REQUIRED_ACKS);
        assertThat(
                        error(
                                produce(
                                        request(
                                                MemoryRecords.withTransactionalRecords(
                                                        Compression.NONE, 7, (short) 0, 0, KEYLESS),
                                                "orders"))))
                .isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        assertThat(error(produce(request(batch(new SimpleRecord(new byte[2000])), "orders"))))
                .isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(appended()).isZero();
    }

    @Test
    void withoutAcksItSendsNoResponseAndAFailureClosesTheConnection() {
        client.send(order().setAcks((short) 0), VERSION);
        assertThat(client.settled().outboundMessages()).isEmpty();
        assertThat(client.settled().isOpen()).isTrue();
        assertThat(appended()).isOne();

        client.send(request(batch(KEYLESS), "missing").setAcks((short) 0), VERSION);
        LoneBroker.await(client.settled().closeFuture()::isDone);
        assertThat(client.serverLog()).contains("'missing' has failed", "use acks=all");
    }

    @Test
    void storesARetryOnceAndRejectsAGapOrAnOldEpoch() {
        long producer = newProducer(Action.PRODUCE);

        assertThat(produce(order(producer, 1, 0)).baseOffset()).isEqualTo(start);
        assertThat(produce(order(producer, 1, 0)).baseOffset()).isEqualTo(start);
        assertThat(error(produce(order(producer, 1, 2))))
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(error(produce(order(producer, 0, 1)))).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(produce(order(producer, 1, 1)).baseOffset()).isEqualTo(start + 1);
    }

    @Test
    void aProducerContinuesInANewTopicAndAfterItsFirstBatchWasRejected() {
        assertThat(produce(order(1, 0, 5)).baseOffset()).isEqualTo(start);

        long producer = newProducer(Action.PRODUCE);
        var large =
                MemoryRecords.withIdempotentRecords(
                        Compression.NONE, producer, (short) 0, 0, new SimpleRecord(new byte[2000]));
        assertThat(error(produce(request(large, "orders")))).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(produce(order(producer, 0, 1)).baseOffset()).isEqualTo(start + 1);
    }

    @Test
    void aBatchDoesNotOvertakeAFirstBatchThatItsProducerWillSplit() {
        long producer = newProducer(Action.PRODUCE);
        var half = new SimpleRecord(new byte[1000]);
        var large =
                MemoryRecords.withIdempotentRecords(
                        Compression.NONE, producer, (short) 0, 0, half, half);

        try (var pipelined = new EmbeddedClient(Action.PRODUCE, this::handle)) {
            pipelined.send(request(large, "orders"), VERSION);
            IntStream.of(2, 0, 1, 2)
                    .forEach(sequence -> pipelined.send(order(producer, 0, sequence), VERSION));

            assertThat(Stream.generate(() -> error(results(pipelined).getFirst())).limit(5))
                    .containsExactly(
                            Errors.MESSAGE_TOO_LARGE,
                            Errors.NOT_ENOUGH_REPLICAS,
                            Errors.NONE,
                            Errors.NONE,
                            Errors.NONE);
        }
    }

    @Test
    void aBatchDoesNotOvertakeAFirstBatchThatTheNodeHasFailed() {
        long producer = newProducer(Action.PRODUCE);
        RequestHandler afterAnElection =
                (request, connection) -> {
                    if (sent++ == 0) {
                        AppendsInFlight.on(connection)
                                .order()
                                .of(
                                        new RequestedTopic("orders", Optional.empty()),
                                        0,
                                        MemoryRecords.withIdempotentRecords(
                                                Compression.NONE, producer, (short) 0, 0, KEYLESS))
                                .failed(Errors.NOT_LEADER_OR_FOLLOWER);
                    }
                    handle(request, connection);
                };
        try (var pipelined = new EmbeddedClient(Action.PRODUCE, afterAnElection)) {
            IntStream.of(1, 2, 0, 1)
                    .forEach(sequence -> pipelined.send(order(producer, 0, sequence), VERSION));

            assertThat(Stream.generate(() -> error(results(pipelined).getFirst())).limit(4))
                    .containsExactly(
                            Errors.NOT_ENOUGH_REPLICAS,
                            Errors.NOT_ENOUGH_REPLICAS,
                            Errors.NONE,
                            Errors.NONE);
        }
        assertThat(appended()).isEqualTo(2);
    }

    @Test
    void aKnownProducerIsToldOfNoGapBehindABatchThatItWillRetry() {
        long producer = newProducer(Action.PRODUCE);
        var unknown =
                new InjectedError(
                        Errors.UNKNOWN_TOPIC_OR_PARTITION,
                        InjectedError.Place.TOPIC,
                        Optional.empty(),
                        OptionalInt.empty(),
                        "");
        RequestHandler failsTheSecond =
                (request, connection) -> {
                    if (sent++ == 1) {
                        connection.injecting(unknown, () -> handle(request, connection));
                    } else {
                        handle(request, connection);
                    }
                };
        try (var pipelined = new EmbeddedClient(Action.PRODUCE, failsTheSecond)) {
            pipelined.send(order(producer, 0, 0), VERSION);
            assertThat(error(results(pipelined).getFirst())).isEqualTo(Errors.NONE);
            IntStream.of(1, 2, 1, 2)
                    .forEach(sequence -> pipelined.send(order(producer, 0, sequence), VERSION));

            assertThat(Stream.generate(() -> error(results(pipelined).getFirst())).limit(4))
                    .containsExactly(
                            Errors.UNKNOWN_TOPIC_OR_PARTITION,
                            Errors.NOT_ENOUGH_REPLICAS,
                            Errors.NONE,
                            Errors.NONE);
        }
    }

    @Test
    void aLeaderThatRejectsABatchNeitherDeniesLeadingNorGuessesAReason() {
        var response = new PartitionProduceResponse();
        var result =
                new ProduceResult(
                        response,
                        new PipelineOrder()
                                .of(new RequestedTopic("orders", Optional.empty()), 0, null));

        assertThat(
                        result.attempt(
                                orders,
                                () -> {
                                    throw new LogUnavailableException("the disk is full");
                                }))
                .isFalse();
        assertThat(error(response)).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(response.errorMessage()).isEqualTo("the disk is full");

        assertThat(
                        result.attempt(
                                orders,
                                () -> {
                                    throw new IllegalArgumentException("a new reason");
                                }))
                .isFalse();
        assertThat(error(response)).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
    }

    @Test
    void namesTheRecordsWhoseTimestampsTheTopicRejects() {
        var _ =
                broker.create(
                        "recent",
                        Map.of(
                                "message.timestamp.difference.max.ms",
                                "3600000",
                                "min.insync.replicas",
                                "3"));
        long now = System.currentTimeMillis();
        SimpleRecord[] records =
                LongStream.of(now, 5, -1, 2 * now)
                        .mapToObj(time -> new SimpleRecord(time, new byte[1]))
                        .toArray(SimpleRecord[]::new);

        var rejected =
                produce(
                        request(
                                MemoryRecords.withRecords(Compression.gzip().build(), records),
                                "recent"));

        assertThat(error(rejected)).isEqualTo(Errors.INVALID_TIMESTAMP);
        assertThat(rejected.recordErrors()).map(one -> one.batchIndex()).containsExactly(1, 3);
        assertThat(produce(request(batch(records[0], records[2]), "recent")).baseOffset()).isZero();
    }

    @Test
    void givesDistinctProducerIdsButNoneWithoutPermission() {
        assertThat(newProducer(Action.PRODUCE)).isNotEqualTo(newProducer(Action.PRODUCE));

        assertThatThrownBy(() -> newProducer(Action.INSPECT))
                .isInstanceOf(ClusterAuthorizationException.class);
    }

    @Test
    void aCompactedTopicRejectsTheWholeBatchIfARecordHasNoKey() {
        var _ = broker.create("table", Map.of("cleanup.policy", "compact"));
        SimpleRecord keyed = new SimpleRecord(new byte[1], new byte[1]);

        var rejected = produce(request(batch(keyed, KEYLESS, keyed, KEYLESS), "table"));

        assertThat(error(rejected)).isEqualTo(Errors.INVALID_RECORD);
        assertThat(rejected.recordErrors()).map(one -> one.batchIndex()).containsExactly(1, 3);
        assertThat(rejected.errorMessage()).contains("2 of its 4 records", "needs a key");
        assertThat(produce(request(batch(keyed), "table")).baseOffset()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void storesABatchOnceWithTheTopicsCodecAndChecksItsNewSize(CompressionType type) {
        String codec = type == CompressionType.NONE ? "uncompressed" : type.name;
        Partition topic =
                broker.create(
                        codec,
                        Map.of(
                                "compression.type",
                                codec,
                                "compression.zstd.level",
                                "22",
                                "max.message.bytes",
                                "500"));
        Compression other =
                (type == CompressionType.GZIP ? Compression.zstd() : Compression.gzip()).build();
        var sent = MemoryRecords.withIdempotentRecords(other, 7, (short) 0, 0, KEYLESS, KEYLESS);
        var zeros = MemoryRecords.withRecords(other, new SimpleRecord(new byte[1000]));

        assertThat(produce(request(sent, codec)).baseOffset()).isZero();
        assertThat(produce(request(sent, codec)).baseOffset()).isZero();
        assertThat(error(produce(request(zeros, codec))))
                .isEqualTo(type == CompressionType.NONE ? Errors.MESSAGE_TOO_LARGE : Errors.NONE);

        MemoryRecords stored = Fetched.from(topic, new OffsetRange(0, 2));
        assertThat(stored.firstBatch().compressionType()).isEqualTo(type);
        assertThat(stored.records()).map(SimpleRecord::new).containsExactly(KEYLESS, KEYLESS);
    }

    @Test
    void returnsTheAppendTimeOnlyIfTheTopicUsesIt() {
        var _ = broker.create("timed", Map.of("message.timestamp.type", "LogAppendTime"));
        long before = System.currentTimeMillis();

        assertThat(produce(request(batch(KEYLESS), "timed")).logAppendTimeMs())
                .isBetween(before, System.currentTimeMillis());
        assertThat(produce(order()).logAppendTimeMs()).isEqualTo(-1);
    }
}
