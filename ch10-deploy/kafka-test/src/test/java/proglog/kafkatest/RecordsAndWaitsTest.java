package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The methods that replace a test's own clients, and its sleeping.
@Tag("seconds")
@WithTestBroker(ownBroker = true)
final class RecordsAndWaitsTest {

    private final TestBroker broker;
    private final Clients clients;
    private final Waits briefly;

    RecordsAndWaitsTest(TestBroker broker) {
        this.broker = broker;
        this.clients = new Clients(broker);
        this.briefly = broker.within(Duration.ofMillis(20));
    }

    @Test
    void aRecordComesBackAsItWasSent() {
        byte[] binary = {-1, 0, -2};
        broker.send(
                "shapes",
                List.of(
                        TestRecord.of("ä", "€")
                                .withHeader("a", "1")
                                .withHeader("a", "2")
                                .inPartition(1),
                        TestRecord.ofBytes(null, binary).withHeader("a", null).inPartition(0),
                        TestRecord.of("", null).inPartition(1)));

        List<TestRecord> records = broker.records("shapes");

        assertThat(records)
                .map(
                        TestRecord::partition,
                        TestRecord::offset,
                        TestRecord::key,
                        one -> one.header("a"))
                .containsExactly(
                        tuple(0, 0L, null, null), tuple(1, 0L, "ä", "2"), tuple(1, 1L, "", null));
        assertThat(records.get(0).valueBytes()).isEqualTo(binary);
        assertThat(records.subList(1, 3)).map(TestRecord::value).containsExactly("€", null);
    }

    @Test
    void manyRecordsKeepTheirOrderInThePartitionOfTheirKey() throws Exception {
        List<String> values = IntStream.range(0, 5000).mapToObj("%0300d"::formatted).toList();

        broker.send("keyed", values.stream().map(value -> TestRecord.of("key", value)).toList());

        List<TestRecord> records = broker.awaitRecords("keyed", 1);
        assertThat(records).map(TestRecord::value).isEqualTo(values);
        try (var producer = clients.producer(Map.of())) {
            int partition =
                    producer.send(new ProducerRecord<>("keyed", "key", "")).get().partition();
            assertThat(records).allMatch(one -> one.partition() == partition);
        }
    }

    @Test
    void aMistakeIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> broker.records("absent"))
                .withMessage("the test broker has no topic 'absent'");
        assertThatThrownBy(() -> broker.send("no name", "key", "pen"))
                .hasMessageContainingAll("Invalid topics", "no name");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> broker.send("small", List.of(TestRecord.of("", "").inPartition(2))))
                .withMessage("the topic 'small' has no partition 2, only 0 to 1");
    }

    @Test
    void noRuleChoosesTheKitsOwnRequests() {
        Fault all = broker.onAny().always().disconnect();

        broker.createTopic("spared", 1);
        broker.send("spared", "key", "pen");

        assertThat(broker.records("spared")).hasSize(1);
        assertThat(all.hits()).isZero();
    }

    @Test
    void waitsForRecordsOfATopicThatComesLater() {
        assertThatThrownBy(() -> briefly.awaitRecords("late", 2))
                .isInstanceOf(AssertionError.class)
                .hasMessage("after 20 ms, the topic 'late' does not exist");
        var both = CompletableFuture.supplyAsync(() -> broker.awaitRecords("late", 2));

        broker.send("late", "key", "pen");
        assertThatThrownBy(() -> briefly.awaitRecords("late", 2))
                .hasMessage("after 20 ms, the topic 'late' has 1 of 2 committed records");
        broker.send("late", "key", "ink");

        assertThat(both.join()).map(TestRecord::value).containsExactly("pen", "ink");
    }

    @Test
    void onlyCommittedRecordsCount() throws Exception {
        var first = new TopicPartition("ledger", 0);
        try (var producer = clients.producer(Map.of("transactional.id", "ledger"));
                var admin = clients.admin()) {
            producer.initTransactions();
            for (String value : List.of("committed", "aborted", "open")) {
                producer.beginTransaction();
                producer.send(Clients.record("ledger", value)).get();
                switch (value) {
                    case "committed" -> producer.commitTransaction();
                    case "aborted" -> producer.abortTransaction();
                    default -> producer.flush();
                }
            }
            admin.alterConsumerGroupOffsets("books", Map.of(first, new OffsetAndMetadata(1)))
                    .all()
                    .get();

            assertThat(broker.awaitRecords("ledger", 1))
                    .map(TestRecord::value)
                    .containsExactly("committed");
            broker.awaitProcessed("books");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void followsAGroupFromItsStartToItsLastCommit(String protocol) {
        String name = "of-" + protocol;
        broker.send(name, List.of(TestRecord.of("key", "old").inPartition(0)));
        assertThatThrownBy(() -> briefly.awaitAssignment(name))
                .hasMessageContaining("no consumer has joined it");
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        broker.bootstrapServers(),
                        "group.id",
                        name,
                        "group.protocol",
                        protocol,
                        "client.id",
                        "teller",
                        "enable.auto.commit",
                        false,
                        "fetch.max.wait.ms",
                        10);
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));
            var assigned = CompletableFuture.runAsync(() -> broker.awaitAssignment(name));
            Clients.await(
                    () -> consumer.poll(Duration.ofMillis(10)).isEmpty() && assigned.isDone());
            assigned.join();
            assertThatThrownBy(() -> briefly.awaitAssignment(name, 2))
                    .hasMessageEndingWith("it has 1 of 2 members");

            broker.send(name, List.of(TestRecord.of("key", "new").inPartition(0)));
            assertThatThrownBy(() -> briefly.awaitProcessed(name))
                    .isInstanceOf(AssertionError.class)
                    .hasMessage(
                            "after 20 ms, the group '%1$s' has not processed everything: %1$s-0 is"
                                    + " 2 behind, at offset 0 of 2, and belongs to 'teller'",
                            name);

            Clients.await(() -> consumer.poll(Duration.ofMillis(10)).count() == 1);
            consumer.commitSync();
            broker.awaitProcessed(name);
        }
    }

    @Test
    void aMemberWithoutAPositionIsNotAssignedYetEvenIfANamesakeFetches() {
        broker.createTopic("unread", 1);
        try (var quick = namesake("quick");
                var slow = namesake("slow")) {
            var assigned = CompletableFuture.runAsync(() -> broker.awaitAssignment("quick"));
            Clients.await(() -> quick.poll(Duration.ofMillis(10)).isEmpty() && assigned.isDone());
            assigned.join();
            Fault held = broker.on("ListOffsets").always().delay(Duration.ofMinutes(1));
            Clients.await(() -> slow.poll(Duration.ofMillis(10)).isEmpty() && held.hits() > 0);

            assertThatThrownBy(() -> briefly.awaitAssignment("slow"))
                    .hasMessageEndingWith("'app' has not begun to fetch from unread-0");
            held.remove();
        }
    }

    private KafkaConsumer<String, String> namesake(String group) {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        broker.bootstrapServers(),
                        "group.id",
                        group,
                        "client.id",
                        "app");
        var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("unread"));
        return consumer;
    }
}
