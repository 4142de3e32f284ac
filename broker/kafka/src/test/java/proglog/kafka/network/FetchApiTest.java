package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Deadline;
import proglog.kafka.fetch.FetchApi;
import proglog.kafka.fetch.FetchSessions;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.LoneBroker;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.TopicIds;
import proglog.security.Action;
import proglog.security.PrincipalName;
import proglog.topics.partition.KafkaBatch;
import proglog.topics.partition.Partition;

/// The topic `orders` has the offsets 1 to 3, each in a batch of about 570 bytes. A fetch may wait
/// longer than a test does, so a response shows that the wait has ended early.
@Tag("seconds")
final class FetchApiTest {

    private static final int VERSION = 12;
    private static final int BY_ID = 18;
    private static final int PLENTY = 1 << 20;

    @AutoClose private static LoneBroker broker;
    private static TopicIds ids;

    private final MemoryPool memory = new MemoryPool(PLENTY);
    private FetchSessions sessions = new FetchSessions(3); // a principal gets 2
    private final CompletableFuture<Thread> handler = new CompletableFuture<>();

    @AutoClose
    private final EmbeddedClient client = new EmbeddedClient(Action.CONSUME, this::handle);

    @BeforeAll
    static void createTopic(@TempDir Path directory) throws IOException {
        broker = LoneBroker.start(directory);
        ids = new TopicIds(broker.metadata());
        Partition orders = broker.create("orders", Map.of());
        for (int i = 0; i < 4; i++) {
            append(orders, Compression.NONE);
        }
        var _ = orders.trim(OptionalLong.of(1), LoneBroker.deadline());
    }

    @AfterEach
    void hasReleasedItsMemory() {
        assertThat(memory.free()).isEqualTo(PLENTY);
    }

    private void handle(Request request, Connection connection) {
        handler.complete(Thread.currentThread());
        var asked = (FetchRequestData) request.body().orElseThrow().data();
        new FetchApi(broker.metadata(), broker.topics().replicas(), ids, memory, sessions)
                .respond(request, asked, connection, LoneBroker.ARRIVAL);
    }

    private static void append(Partition partition, Compression codec) {
        var records = MemoryRecords.withRecords(codec, new SimpleRecord(1, new byte[500]));
        var batch = KafkaBatch.validate(records.buffer(), KafkaBatch.MAX_WEIGHT);
        var _ = partition.log().append(batch.toBatch(), LoneBroker.deadline());
    }

    private static FetchTopic from(String topic, long offset) {
        return from(topic, offset, PLENTY);
    }

    private static FetchTopic from(String topic, long offset, int maxBytes) {
        var partition = new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(maxBytes);
        return new FetchTopic().setTopic(topic).setPartitions(List.of(partition));
    }

    private static FetchRequestData request(FetchTopic... topics) {
        return new FetchRequestData()
                .setMinBytes(1)
                .setMaxWaitMs(60_000)
                .setTopics(List.of(topics));
    }

    private static List<PartitionData> results(EmbeddedClient client) {
        var response = (FetchResponseData) client.receive();
        return response.responses().stream().flatMap(topic -> topic.partitions().stream()).toList();
    }

    private List<PartitionData> fetch(FetchRequestData request) {
        client.send(request, VERSION);
        return results(client);
    }

    private void beginToWait(FetchRequestData request) {
        client.send(request, VERSION);
        awaitWaiting();
    }

    private void awaitWaiting() {
        Thread thread = LoneBroker.deadline().await(handler);
        LoneBroker.await(() ->
                Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Alarm.class.getName())));
    }

    private static List<Long> offsets(PartitionData result) {
        List<Long> offsets = new ArrayList<>();
        ((MemoryRecords) result.records()).records().forEach(one -> offsets.add(one.offset()));
        return offsets;
    }

    private static Errors error(PartitionData result) {
        return Errors.forCode(result.errorCode());
    }

    @Test
    void deniesAConsumerThatFetchesAsAFollower() {
        PartitionData result = fetch(request(from("orders", 2)).setReplicaId(0)).getFirst();

        assertThat(error(result)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(offsets(result)).isEmpty();
    }

    @Test
    void returnsTheRecordsFromTheOffsetOnAndTheRangeOfThePartition() {
        PartitionData result = fetch(request(from("orders", 2))).getFirst();

        assertThat(offsets(result)).containsExactly(2L, 3L);
        assertThat(result.logStartOffset()).isOne();
        assertThat(result.highWatermark()).isEqualTo(4);
        assertThat(result.lastStableOffset()).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({
        "orders, 0, OFFSET_OUT_OF_RANGE",
        "orders, 5, OFFSET_OUT_OF_RANGE",
        "missing, 0, UNKNOWN_TOPIC_OR_PARTITION"
    })
    void anErrorOfOnePartitionEndsTheWaitForTheOthers(String topic, long offset, Errors error) {
        assertThat(fetch(request(from(topic, offset), from("orders", 4))))
                .map(FetchApiTest::error)
                .containsExactly(error, Errors.NONE);
    }

    @Test
    void revealsNothingToAClientWithoutPermission() {
        try (var producer = new EmbeddedClient(Action.PRODUCE, this::handle)) {
            producer.send(request(from("orders", 1), from("missing", 1)), VERSION);

            assertThat(results(producer))
                    .hasSize(2)
                    .allSatisfy(result -> {
                        assertThat(error(result)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
                        assertThat(offsets(result)).isEmpty();
                        assertThat(result.highWatermark()).isEqualTo(-1);
                    });
        }
    }

    @Test
    void keepsToTheSizeLimitsOfAPartitionAndOfTheResponse() {
        assertThat(fetch(request(from("orders", 1, 1200), from("orders", 1)).setMaxBytes(1800)))
                .map(FetchApiTest::offsets)
                .containsExactly(List.of(1L, 2L), List.of(1L));
    }

    @Test
    void onlyTheFirstBatchOfAResponseMayExceedTheLimits() {
        assertThat(fetch(request(from("orders", 1, 10), from("orders", 2, 10)).setMaxBytes(10)))
                .map(FetchApiTest::offsets)
                .containsExactly(List.of(1L), List.of());
    }

    @Test
    void returnsWhatItHasAfterTheMaximumWait() {
        Deadline earliest = Deadline.after(Duration.ofMillis(20));
        var results = fetch(request(from("orders", 3)).setMinBytes(1000).setMaxWaitMs(20));

        assertThat(earliest.hasPassed()).isTrue();
        assertThat(offsets(results.getFirst())).containsExactly(3L);
    }

    @Test
    void doesNotWaitForZeroBytesOrWithoutPartitions() {
        assertThat(offsets(fetch(request(from("orders", 4)).setMinBytes(0)).getFirst())).isEmpty();
        assertThat(fetch(request())).isEmpty();
    }

    @Test
    void waitsUntilEnoughBytesAreAppended() {
        Partition growing = broker.create("growing", Map.of());
        append(growing, Compression.NONE);
        beginToWait(request(from("growing", 0)).setMinBytes(1000));
        append(growing, Compression.NONE);

        assertThat(offsets(results(client).getFirst())).containsExactly(0L, 1L);
    }

    @Test
    void deletingTheTopicEndsTheWait() {
        var _ = broker.create("deleted", Map.of());
        beginToWait(request(from("deleted", 0)));
        delete("deleted");

        assertThat(error(results(client).getFirst())).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void decompressesZstdOnlyForAConsumerThatCannotReadIt() {
        append(broker.create("zstd", Map.of()), Compression.zstd().build());
        client.send(request(from("zstd", 0)), 9);
        client.send(request(from("zstd", 0)), 10);

        assertThat(List.of(results(client).getFirst(), results(client).getFirst()))
                .map(result -> ((MemoryRecords) result.records()).firstBatch().compressionType())
                .containsExactly(CompressionType.NONE, CompressionType.ZSTD);
    }

    private FetchResponseData inSession(int id, int epoch, FetchRequestData request) {
        client.send(request.setSessionId(id).setSessionEpoch(epoch).setMinBytes(0), VERSION);
        return (FetchResponseData) client.receive();
    }

    private static List<String> topics(FetchResponseData response) {
        return response.responses().stream()
                .map(FetchResponseData.FetchableTopicResponse::topic)
                .toList();
    }

    private static FetchRequestData forgetting(String topic) {
        var forgotten =
                new FetchRequestData.ForgottenTopic().setTopic(topic).setPartitions(List.of(0));
        return request().setForgottenTopicsData(List.of(forgotten));
    }

    @Test
    void aSessionReturnsOnlyThePartitionsWithNews() {
        Partition waking = broker.create("waking", Map.of());
        FetchResponseData full = inSession(0, 0, request(from("orders", 4), from("waking", 0)));
        int id = full.sessionId();
        assertThat(topics(full)).containsExactly("orders", "waking");
        assertThat(topics(inSession(id, 1, request()))).isEmpty();

        beginToWait(request().setSessionId(id).setSessionEpoch(2));
        append(waking, Compression.NONE);

        assertThat(results(client)).map(FetchApiTest::offsets).containsExactly(List.of(0L));
        assertThat(topics(inSession(id, 3, request()))).containsExactly("waking"); // still unread
        assertThat(topics(inSession(id, 4, request(from("waking", 1))))).isEmpty();
    }

    @Test
    void thePartitionsOfASessionTakeTurnsInAFullResponse() {
        append(broker.create("second", Map.of()), Compression.NONE);
        int id =
                inSession(0, 0, request(from("orders", 1), from("second", 0)).setMaxBytes(10))
                        .sessionId();

        assertThat(topics(inSession(id, 1, request(from("orders", 2)).setMaxBytes(10))))
                .containsExactly("second");
        assertThat(topics(inSession(id, 2, request().setMaxBytes(10)))).containsExactly("orders");
    }

    @Test
    void aSessionRepeatsAnErrorUntilItsPartitionIsForgotten() {
        int id = inSession(0, 0, request(from("orders", 4), from("missing", 0))).sessionId();

        assertThat(topics(inSession(id, 1, request()))).containsExactly("missing");
        assertThat(topics(inSession(id, 2, forgetting("missing")))).isEmpty();
        assertThat(inSession(id, 3, forgetting("orders")).sessionId()).isZero();
    }

    @Test
    void rejectsARequestThatDoesNotContinueTheSession() {
        int id = inSession(0, 0, request(from("orders", 4))).sessionId();
        short notFound = Errors.FETCH_SESSION_ID_NOT_FOUND.code();

        assertThat(inSession(id, 2, request()).errorCode())
                .isEqualTo(Errors.INVALID_FETCH_SESSION_EPOCH.code());
        assertThat(inSession(id - 1, 1, request()).errorCode()).isEqualTo(notFound);
        assertThat(inSession(id, -1, request()).sessionId()).isZero();
        assertThat(inSession(id, 1, request()).errorCode()).isEqualTo(notFound);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closingTheSessionEndsTheWait(boolean knowsItsId) {
        int id = knowsItsId ? inSession(0, 0, request(from("orders", 4))).sessionId() : 0;
        beginToWait(
                request(from("orders", 4)).setSessionId(id).setSessionEpoch(knowsItsId ? 1 : 0));
        client.send(request().setSessionId(id).setSessionEpoch(-1), VERSION);

        assertThat(((FetchResponseData) client.receive()).sessionId()).isPositive();
        assertThat(((FetchResponseData) client.receive()).sessionId()).isZero();
    }

    // The second request is there before the first begins, which gets the record only by waiting.
    @ParameterizedTest
    @CsvSource({
        "sessionless, 0, -1, 0, -1",
        "beginning, 0, 0, 0, 0",
        "continuing, 1, 1, 1, 2",
        "closing-another, 1, 1, 2, -1"
    })
    void aSecondFetchInFlightDoesNotEndTheWait(
            String topic, int id, int epoch, int secondId, int secondEpoch) {
        Partition partition = broker.create(topic, Map.of());
        CompletableFuture<Boolean> sent = new CompletableFuture<>();
        try (var consumer =
                new EmbeddedClient(
                        Action.CONSUME,
                        (request, connection) -> {
                            var _ = LoneBroker.deadline().await(sent);
                            handle(request, connection);
                        })) {
            consumer.send(request(from(topic, 0)).setSessionEpoch(0).setMinBytes(0), VERSION);
            consumer.send(request(from(topic, 0)).setSessionId(id).setSessionEpoch(epoch), VERSION);
            consumer.send(
                    request(from(topic, 0)).setSessionId(secondId).setSessionEpoch(secondEpoch),
                    VERSION);
            sent.complete(true);
            awaitWaiting();
            append(partition, Compression.NONE);

            assertThat(((FetchResponseData) consumer.receive()).sessionId()).isOne();
            assertThat(results(consumer)).map(FetchApiTest::offsets).containsExactly(List.of(0L));
            assertThat(results(consumer)).map(FetchApiTest::offsets).containsExactly(List.of(0L));
        }
    }

    private static FetchTopic byId(String topic, long offset) {
        return from("", offset).setTopicId(TopicIds.of(broker.metadata().partitions(topic)));
    }

    private static void delete(String topic) {
        broker.delete(topic);
    }

    private List<PartitionData> fetchById(FetchRequestData request) {
        client.send(request, BY_ID);
        return results(client);
    }

    private int sessionById(FetchTopic... topics) {
        client.send(request(topics).setSessionEpoch(0).setMinBytes(0), BY_ID);
        return ((FetchResponseData) client.receive()).sessionId();
    }

    @ParameterizedTest
    @ValueSource(ints = {13, 14, 15, 16, 17, 18})
    void findsTopicsByTheirIds(int version) {
        FetchTopic orders = byId("orders", 3);
        FetchTopic unknown = from("", 0).setTopicId(new Uuid(7, 7));
        client.send(request(orders, unknown, from("", 0)), version);

        assertThat(((FetchResponseData) client.receive()).responses())
                .map(
                        FetchResponseData.FetchableTopicResponse::topicId,
                        topic -> error(topic.partitions().getFirst()),
                        topic -> offsets(topic.partitions().getFirst()))
                .containsExactly(
                        tuple(orders.topicId(), Errors.NONE, List.of(3L)),
                        tuple(unknown.topicId(), Errors.UNKNOWN_TOPIC_ID, List.of()),
                        tuple(Uuid.ZERO_UUID, Errors.UNKNOWN_TOPIC_ID, List.of()));
    }

    @Test
    void asksTheAclForTheNameOfAnIdAndForAFollower() {
        var follower = new FetchRequestData.ReplicaState().setReplicaId(0);
        assertThat(fetchById(request(byId("orders", 2)).setReplicaState(follower)))
                .map(FetchApiTest::error)
                .containsExactly(Errors.TOPIC_AUTHORIZATION_FAILED);
        try (var producer = new EmbeddedClient(Action.PRODUCE, this::handle)) {
            producer.send(request(byId("orders", 1), from("", 0)), BY_ID);

            assertThat(results(producer))
                    .map(FetchApiTest::error)
                    .containsExactly(Errors.TOPIC_AUTHORIZATION_FAILED, Errors.UNKNOWN_TOPIC_ID);
        }
    }

    @Test
    void theIdOfADeletedTopicNeverReachesANewTopicOfItsName() {
        var _ = broker.create("reborn", Map.of());
        FetchTopic old = byId("reborn", 0);
        int id = sessionById(old);
        client.send(request(old).setSessionId(id).setSessionEpoch(1), BY_ID);
        awaitWaiting();
        delete("reborn");
        append(broker.create("reborn", Map.of()), Compression.NONE);

        assertThat(results(client))
                .map(FetchApiTest::error)
                .containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(fetchById(request().setSessionId(id).setSessionEpoch(2)))
                .map(FetchApiTest::error)
                .containsExactly(Errors.INCONSISTENT_TOPIC_ID);
        assertThat(fetchById(request(old)))
                .map(FetchApiTest::error)
                .containsExactly(Errors.UNKNOWN_TOPIC_ID);

        FetchRequestData replacing = forgetting("").setTopics(List.of(byId("reborn", 0)));
        replacing.forgottenTopicsData().getFirst().setTopicId(old.topicId());
        assertThat(fetchById(replacing.setSessionId(id).setSessionEpoch(3)))
                .map(FetchApiTest::offsets)
                .containsExactly(List.of(0L));
    }

    @Test
    void aSessionNamesItsTopicsInOneWay() {
        short mixed = Errors.FETCH_SESSION_TOPIC_ID_ERROR.code();
        assertThat(inSession(sessionById(byId("orders", 4)), 1, request()).errorCode())
                .isEqualTo(mixed);

        int byName = inSession(0, 0, request(from("orders", 4))).sessionId();
        client.send(request().setSessionId(byName).setSessionEpoch(1), BY_ID);
        assertThat(((FetchResponseData) client.receive()).errorCode()).isEqualTo(mixed);
    }

    private EmbeddedClient certified(String name) {
        var address = EmbeddedClient.caller(Action.CONSUME).address();
        return new EmbeddedClient(
                new Caller(PrincipalName.subject(name), address, Optional.empty()), this::handle);
    }

    private static int sessionId(EmbeddedClient consumer, FetchTopic... topics) {
        consumer.send(request(topics).setSessionEpoch(0).setMinBytes(0), VERSION);
        return ((FetchResponseData) consumer.receive()).sessionId();
    }

    @Test
    void aPrincipalThatHasFilledItsShareLeavesASessionToAnother() {
        sessions = new FetchSessions(16); // a principal gets 14
        FetchTopic[] many =
                IntStream.range(0, 14)
                        .mapToObj(i -> from("topic-" + i, 0))
                        .toArray(FetchTopic[]::new);
        try (var shop = certified("CN=app,OU=shop");
                var moreOfShop = certified("CN=app,OU=shop");
                var billing = certified("CN=app,OU=billing")) {
            assertThat(sessionId(shop, many)).isPositive();

            assertThat(sessionId(moreOfShop, from("orders", 4))).isZero();
            assertThat(sessionId(billing, from("orders", 4))).isPositive();
        }
    }

    @Test
    void sessionsShareTheirRoomAndReturnItWithTheirConnection() {
        FetchRequestData two = request(from("orders", 4), from("missing", 0)).setSessionEpoch(0);
        try (var other = new EmbeddedClient(Action.CONSUME, this::handle)) {
            other.send(two, VERSION);
            assertThat(((FetchResponseData) other.receive()).sessionId()).isPositive();

            FetchResponseData declined = inSession(0, 0, two);
            assertThat(declined.sessionId()).isZero();
            assertThat(topics(declined)).containsExactly("orders", "missing");
            var _ = other.settled().close();
        }
        int id = inSession(0, 0, two).sessionId();

        assertThat(id).isPositive();
        assertThat(inSession(id, 1, request(from("third", 0))).errorCode())
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
    }
}
