package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What Kafka's clients see of each kind of fault rule.
@Tag("seconds")
@WithTestBroker(topics = {"left", "right"})
final class FaultsTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final TestBroker broker;
    private final Clients clients;

    FaultsTest(TestBroker broker) {
        this.broker = broker;
        this.clients = new Clients(broker);
    }

    @ParameterizedTest
    @CsvSource({"lose, false, 2", "lose, true, 1", "disconnect, false, 1", "error, false, 1"})
    void onlyALostResponseMakesARetryADuplicate(String action, boolean isIdempotent, int copies)
            throws Exception {
        String topic = action + "-" + isIdempotent;
        Requests chosen = broker.on("Produce").topic(topic);
        Fault fault =
                switch (action) {
                    case "lose" -> chosen.loseResponse();
                    case "disconnect" -> chosen.disconnect();
                    default -> chosen.respondWith("NOT_ENOUGH_REPLICAS");
                };

        clients.send(topic, "pen", Map.of("enable.idempotence", isIdempotent));

        assertThat(fault.hits()).isOne();
        assertThat(clients.values(topic)).hasSize(copies);
    }

    @ParameterizedTest
    @CsvSource({"NOT_ENOUGH_REPLICAS_AFTER_APPEND", "REQUEST_TIMED_OUT"})
    void anErrorAfterTheAppendLeavesTheRecordStored(String error) throws Exception {
        broker.on("Produce").topic(error).respondWith(error);

        clients.send(error, "pen", Map.of("enable.idempotence", false));

        assertThat(clients.values(error)).containsExactly("pen", "pen");
    }

    @ParameterizedTest
    @CsvSource({"NOT_ENOUGH_REPLICAS", "UNKNOWN_TOPIC_OR_PARTITION", "CORRUPT_MESSAGE"})
    void noLaterBatchOvertakesAProducersFirstOne(String error) {
        String topic = "first-" + error;
        Fault fault = broker.on("Produce").topic(topic).respondWith(error);
        List<String> values = IntStream.range(0, 6).mapToObj(String::valueOf).toList();

        try (var producer = clients.producer(Map.of("batch.size", 0))) {
            values.forEach(value -> producer.send(Clients.record(topic, value)).isDone());
        }

        assertThat(fault.hits()).isOne();
        assertThat(clients.values(topic)).isEqualTo(values);
    }

    @Test
    void anErrorForOnePartitionSparesTheOthers() throws Exception {
        broker.on("Produce").topic("left").partition(1).respondWith("INVALID_RECORD");

        try (var producer = clients.producer(Map.of("linger.ms", 60_000))) {
            var first = producer.send(new ProducerRecord<>("left", 0, "", "stored"));
            var second = producer.send(new ProducerRecord<>("left", 1, "", "rejected"));
            producer.flush();

            assertThat(first.get().hasOffset()).isTrue();
            assertThatThrownBy(second::get).hasCauseInstanceOf(InvalidRecordException.class);
        }
    }

    @Test
    void anErrorForOneGroupSparesTheOthers() {
        broker.on("OffsetFetch").group("denied").always().respondWith("GROUP_AUTHORIZATION_FAILED");
        var all = new ListConsumerGroupOffsetsSpec();

        try (var admin = clients.admin()) {
            var offsets = admin.listConsumerGroupOffsets(Map.of("denied", all, "allowed", all));

            assertThatThrownBy(offsets.partitionsToOffsetAndMetadata("denied")::get)
                    .hasCauseInstanceOf(GroupAuthorizationException.class);
            assertThat(offsets.partitionsToOffsetAndMetadata("allowed")).succeedsWithin(PATIENCE);
        }
    }

    @Test
    void anErrorForATopicLeavesItsGroupTheOtherOffsets() throws Exception {
        TopicPartition left = new TopicPartition("left", 0);
        TopicPartition right = new TopicPartition("right", 0);
        broker.on("OffsetFetch").topic("left").always().respondWith("TOPIC_AUTHORIZATION_FAILED");

        try (var admin = clients.admin();
                var consumer = clients.consumer("left")) {
            admin.alterConsumerGroupOffsets("left", Map.of(right, new OffsetAndMetadata(0)))
                    .all()
                    .get();
            var both = new ListConsumerGroupOffsetsSpec().topicPartitions(List.of(left, right));

            assertThatThrownBy(() -> consumer.committed(Set.of(left)))
                    .isInstanceOf(TopicAuthorizationException.class);
            assertThat(
                            admin.listConsumerGroupOffsets(Map.of("left", both))
                                    .partitionsToOffsetAndMetadata("left")
                                    .get())
                    .containsOnlyKeys(right);
        }
    }

    // With the old member still in it, the group would wait for the session's 45 seconds.
    @ParameterizedTest
    @CsvSource({"classic", "consumer"})
    void aMemberThatIsToldThatItIsUnknownIsRemoved(String protocol) throws Exception {
        String name = "unknown-" + protocol;
        broker.send(name, "key", "pen");
        var application = new JavaApplication(broker.bootstrapServers(), name);

        try (var consumer = application.consumer(name, protocol, Map.of());
                var admin = clients.admin()) {
            consumer.subscribe(List.of(name));
            Clients.await(() -> !consumer.poll(Duration.ofMillis(10)).isEmpty());
            broker.on("OffsetCommit").group(name).respondWith("UNKNOWN_MEMBER_ID");
            broker.on("ConsumerGroupHeartbeat").group(name).always().disconnect();

            assertThatThrownBy(consumer::commitSync).isInstanceOf(CommitFailedException.class);
            var groups = admin.describeConsumerGroups(List.of(name)).all().get();
            assertThat(groups.values()).flatMap(group -> group.members()).isEmpty();
            broker.removeFaults();
            Clients.await(() -> !consumer.poll(Duration.ofMillis(10)).isEmpty());
        }
    }

    @Test
    void anErrorOfTheOtherGroupProtocolChoosesNoRequest() {
        broker.send("epochs", "key", "pen");
        var application = new JavaApplication(broker.bootstrapServers(), "epochs");
        Fault fault = broker.on("OffsetCommit").respondWith("REBALANCE_IN_PROGRESS");

        try (var consumer = application.consumer("epochs", "consumer", Map.of())) {
            consumer.subscribe(List.of("epochs"));
            Clients.await(() -> !consumer.poll(Duration.ofMillis(10)).isEmpty());
            consumer.commitSync();
        }

        assertThat(fault.hits()).isZero();
    }

    @Test
    void theTransactionOfAProducerThatIsToldThatItIsFencedIsAborted() {
        broker.on("EndTxn").respondWith("PRODUCER_FENCED");

        try (var producer = clients.producer(Map.of("transactional.id", "fenced"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(Clients.record("fenced", "aborted")).isDone();
            assertThatThrownBy(producer::commitTransaction)
                    .isInstanceOf(ProducerFencedException.class);
        }
        broker.send("fenced", List.of(TestRecord.of("key", "behind it").inPartition(0)));

        assertThat(broker.awaitRecords("fenced", 1))
                .map(TestRecord::value)
                .containsExactly("behind it");
    }

    @Test
    void noRuleTouchesTheKitsOwnCalls() {
        Fault fault = broker.onAny().always().disconnect();

        broker.createTopic("own", 1);
        broker.send("own", "key", "pen");

        assertThat(broker.records("own")).hasSize(1);
        assertThat(fault.hits()).isZero();
    }

    @Test
    void aRuleThatHasEndedCanBeRemovedAndKeepsItsHits() throws Exception {
        Fault fault = broker.on("Produce").disconnect();
        clients.send("ended", "pen", Map.of());

        broker.removeFaults();
        fault.remove();

        assertThat(fault.hits()).isOne();
    }

    // librdkafka's group leader would assign nothing, and never look again.
    @Test
    void aTopicWithoutLeadersKeepsItsPartitions() {
        broker.on("Metadata").topic("left").always().respondWith("LEADER_NOT_AVAILABLE");

        try (var producer = clients.producer(Map.of())) {
            assertThat(producer.partitionsFor("left"))
                    .hasSize(2)
                    .allMatch(partition -> partition.leader() == null);
            assertThat(producer.partitionsFor("right"))
                    .allMatch(partition -> partition.leader() != null);
        }
    }

    @Test
    void aTopicThatIsAskedForByNameHasNoUnknownId() {
        Fault fault = broker.on("Metadata").respondWith("UNKNOWN_TOPIC_ID");

        try (var producer = clients.producer(Map.of())) {
            assertThat(producer.partitionsFor("left")).hasSize(2);
        }

        assertThat(fault.hits()).isZero();
    }

    @Test
    void anErrorForMetadataWithoutATopicReachesTheProducer() {
        broker.on("Metadata").always().respondWith("TOPIC_AUTHORIZATION_FAILED");

        assertThatThrownBy(() -> clients.send("never", "pen", Map.of()))
                .hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThatIllegalArgumentException().isThrownBy(() -> broker.records("never"));
    }

    @Test
    void noLaterResponseOvertakesALostOne() {
        Fault fault = broker.on("Produce").topic("stream").times(3).loseResponse();
        List<String> values = IntStream.range(0, 200).mapToObj(String::valueOf).toList();

        try (var producer = clients.producer(Map.of("batch.size", 0))) {
            values.forEach(value -> producer.send(Clients.record("stream", value)).isDone());
        }

        assertThat(fault.hits()).isEqualTo(3);
        assertThat(clients.values("stream")).isEqualTo(values);
    }

    @Test
    void anErrorSparesTheOtherTopicsOfARequest() throws Exception {
        broker.on("Produce").topic("left").respondWith("PolicyViolationException");
        broker.on("CreateTopics").topic("bad").respondWith("POLICY_VIOLATION");
        try (var producer = clients.producer(Map.of("linger.ms", 60_000));
                var admin = clients.admin()) {
            var left = producer.send(Clients.record("left", "rejected"));
            var right = producer.send(Clients.record("right", "stored"));
            producer.flush();
            var created =
                    admin.createTopics(
                                    List.of(
                                            new NewTopic("bad", 1, (short) 1),
                                            new NewTopic("good", 1, (short) 1)))
                            .values();

            assertThatThrownBy(left::get).hasCauseInstanceOf(PolicyViolationException.class);
            assertThat(right.get().hasOffset()).isTrue();
            assertThat(clients.values("left")).doesNotContain("rejected");
            assertThat(created.get("bad")).failsWithin(PATIENCE);
            assertThat(created.get("good")).succeedsWithin(PATIENCE);
            assertThat(admin.listTopics().names().get()).contains("good").doesNotContain("bad");
        }
    }

    @Test
    void anErrorReachesAConsumerWhoseFetchSessionHasBegun() throws Exception {
        clients.send("fetched", "first", Map.of());
        try (var consumer = clients.consumer("fetched", "left")) {
            Clients.await(() -> !consumer.poll(Duration.ofMillis(10)).isEmpty());
            Fault fault =
                    broker.on("Fetch")
                            .topic("fetched")
                            .always()
                            .respondWith("TOPIC_AUTHORIZATION_FAILED");

            assertThatThrownBy(() -> consumer.poll(Duration.ofMinutes(1)))
                    .isInstanceOf(TopicAuthorizationException.class);

            fault.remove();
            assertThat(fault.hits()).isPositive();
        }
    }

    @Test
    void aRejectedCommitIsNotStored() {
        broker.createTopic("commits", 1);
        TopicPartition partition = new TopicPartition("commits", 0);
        broker.on("offset-commit").topic("commits").respondWith("OFFSET_METADATA_TOO_LARGE");
        try (var consumer = clients.consumer("commits")) {
            assertThatThrownBy(
                            () -> consumer.commitSync(Map.of(partition, new OffsetAndMetadata(7))))
                    .isInstanceOf(OffsetMetadataTooLarge.class);

            assertThat(consumer.committed(Set.of(partition)).values()).containsOnlyNulls();
        }
    }

    @Test
    void metadataHasTheErrorOfOneTopic() {
        broker.on("Metadata").topic("left").always().respondWith("TOPIC_AUTHORIZATION_FAILED");
        try (var producer = clients.producer(Map.of())) {
            assertThat(producer.partitionsFor("right")).hasSize(2);
            assertThatThrownBy(() -> producer.partitionsFor("left"))
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void aDelayHoldsOnlyTheResponseOfTheChosenClientUntilTheRuleIsRemoved() throws Exception {
        Fault fault =
                broker.on("Produce").clientId("slow \"one\"").always().delay(Duration.ofMinutes(5));
        try (var producer = clients.producer(Map.of("client.id", "slow \"one\""))) {
            var sent = producer.send(Clients.record("delayed", "late"));
            Clients.await(() -> clients.values("delayed").contains("late"));
            clients.send("delayed", "quick", Map.of());
            assertThat(sent).isNotDone();

            fault.remove();

            assertThat(sent.get().offset()).isZero();
            assertThat(fault.hits()).isOne();
        }
    }

    @Test
    void aRuleThatCanNeverApplyIsRejected() {
        broker.on("Fetch").always().disconnect();
        Map<String, Runnable> wrong =
                Map.of(
                        "no request 'Commit'; name one such as OffsetCommit",
                                () -> broker.on("Commit").disconnect(),
                        "serves no Vote request", () -> broker.on("Vote").disconnect(),
                        "no list of topics",
                                () -> broker.on("JoinGroup").topic("left").disconnect(),
                        "no topic can be called 'a b'",
                                () -> broker.on("Produce").topic("a b").disconnect(),
                        "at least 1", () -> broker.on("Produce").times(0).disconnect(),
                        "NONE is no error", () -> broker.on("Produce").respondWith("NONE"),
                        "such as NOT_ENOUGH_REPLICAS",
                                () -> broker.on("Produce").respondWith("NOT_ENOUGH"),
                        "needs the kind of request",
                                () -> broker.onAny().respondWith("POLICY_VIOLATION"),
                        "a delay must be", () -> broker.onAny().delay(Duration.ZERO),
                        "takes all those requests",
                                () -> broker.on("Fetch").topic("left").loseResponse());

        assertRejected(wrong);
    }

    @Test
    void aRuleByWhichNoBrokerCouldActIsRejected() {
        Requests left = broker.on("Produce").topic("left");
        assertRejected(
                Map.of(
                        "no broker responds to Produce with NOT_COORDINATOR, only with",
                        () -> left.respondWith("NOT_COORDINATOR"),
                        "no broker responds to JoinGroup with TOPIC_AUTHORIZATION_FAILED",
                        () -> broker.on("JoinGroup").respondWith("TOPIC_AUTHORIZATION_FAILED"),
                        "concerns a whole topic",
                        () -> left.partition(0).respondWith("TOPIC_AUTHORIZATION_FAILED"),
                        "a partition needs its topic",
                        () -> broker.on("Produce").partition(0).disconnect(),
                        "from 0 on",
                        () -> left.partition(-1).disconnect(),
                        "no list of partitions",
                        () -> broker.on("Metadata").topic("left").partition(0).disconnect(),
                        "a Fetch request has no group",
                        () -> broker.on("Fetch").group("billing").disconnect()));
    }

    private static void assertRejected(Map<String, Runnable> rules) {
        rules.forEach((reason, rule) ->
                assertThatIllegalArgumentException()
                        .isThrownBy(rule::run)
                        .withMessageContaining(reason));
    }
}
