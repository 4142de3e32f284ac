package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What Kafka's clients see of each kind of fault rule.
@Tag("seconds")
@WithTestBroker(topics = {"left", "right"})
final class FaultsTest {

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
            assertThat(created.get("bad")).failsWithin(Duration.ofMinutes(1));
            assertThat(created.get("good")).succeedsWithin(Duration.ofMinutes(1));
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

        wrong.forEach((reason, rule) ->
                assertThatIllegalArgumentException()
                        .isThrownBy(rule::run)
                        .withMessageContaining(reason));
    }
}
