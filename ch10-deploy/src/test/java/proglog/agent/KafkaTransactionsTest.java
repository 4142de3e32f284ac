package proglog.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.OffsetRange;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.UnexpectedEndException;

/// Transactions in one cluster of three nodes. Each test has a topic and an id of its own.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KafkaTransactionsTest {

    private TestAgents agents;
    private TestKafka kafka;
    private Proglog root;
    private Admin admin;
    private int tests;
    private String name = "";

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a", "b", "c"));
        List.of("a", "b", "c")
                .forEach(node -> agents.settings(node).put(Setting.TRANSACTION_MAX_TIMEOUT, "1h"));
        agents.startThree();
        root = agents.connect("root");
        admin = kafka.admin("root");
    }

    @BeforeEach
    void createTopic() throws Exception {
        name = "orders-" + ++tests;
        admin.createTopics(List.of(TestKafka.topic(name, 2))).all().get();
    }

    @AfterAll
    void stop() {
        admin.close();
        root.close();
        agents.close();
    }

    private TopicPartition partition(int index) {
        return new TopicPartition(name, index);
    }

    private KafkaProducer<String, String> producer(int timeoutMillis) throws IOException {
        var producer =
                kafka.producer(
                        "root",
                        "transactional.id",
                        name,
                        "transaction.timeout.ms",
                        timeoutMillis,
                        "retry.backoff.ms",
                        10);
        producer.initTransactions();
        return producer;
    }

    @Test
    void aTimeoutBeyondTheSettingIsRejected() throws Exception {
        producer(3_600_000).close();
        try (RawKafka raw = kafka.raw(coordinator(), Optional.of("root"))) {
            for (int wrong : List.of(0, 3_600_001)) {
                var init =
                        new InitProducerIdRequestData()
                                .setTransactionalId(name)
                                .setTransactionTimeoutMs(wrong);
                assertThat(raw.call(init, 4).errorCounts())
                        .containsOnlyKeys(Errors.INVALID_TRANSACTION_TIMEOUT);
            }
        }
        String id = admin.describeCluster().nodes().get().iterator().next().idString();
        var broker = new ConfigResource(ConfigResource.Type.BROKER, id);
        assertThat(admin.describeConfigs(List.of(broker)).all().get().values())
                .map(settings -> settings.get("transaction.max.timeout.ms").value())
                .containsExactly("3600000");
    }

    private void write(KafkaProducer<String, String> producer, String value) {
        producer.beginTransaction();
        for (int index = 0; index < 2; index++) {
            var _ = producer.send(new ProducerRecord<>(name, index, null, value));
        }
        producer.flush();
    }

    private long end(int index, IsolationLevel level) {
        try {
            return admin.listOffsets(
                            Map.of(partition(index), OffsetSpec.latest()),
                            new ListOffsetsOptions(level))
                    .partitionResult(partition(index))
                    .get()
                    .offset();
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    // Reads to the end of the log, so it also shows that the last stable offset gets there.
    private List<String> committed(int index) throws IOException {
        long end = end(index, IsolationLevel.READ_UNCOMMITTED);
        List<String> values = new ArrayList<>();
        try (var consumer =
                kafka.consumer(
                        "root", "isolation.level", "read_committed", "fetch.max.wait.ms", 50)) {
            consumer.assign(List.of(partition(index)));
            Background.until(() -> {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
                return consumer.position(partition(index)) >= end;
            });
        }
        return values;
    }

    @Test
    void aConsumerOfCommittedRecordsSeesNeitherAbortedNorUndecidedOnes() throws Exception {
        try (var producer = producer(60_000);
                var uncommitted = kafka.consumer("root", "fetch.max.wait.ms", 50)) {
            for (String value : List.of("aborted", "one", "aborted", "aborted", "two", "open")) {
                write(producer, value);
                switch (value) {
                    case "aborted" -> producer.abortTransaction();
                    case "open" -> assertThat(end(0, IsolationLevel.READ_COMMITTED)).isEqualTo(10);
                    default -> producer.commitTransaction();
                }
            }
            producer.abortTransaction();

            assertThat(committed(0)).containsExactly("one", "two").isEqualTo(committed(1));
            uncommitted.assign(List.of(partition(0)));
            assertThat(TestKafka.take(uncommitted, 6))
                    .map(ConsumerRecord::value)
                    .startsWith("aborted")
                    .endsWith("open");
            assertThat(
                            admin.describeTransactions(List.of(name))
                                    .description(name)
                                    .get()
                                    .producerEpoch())
                    .as("a new epoch for each transaction")
                    .isEqualTo(6);
        }
    }

    @Test
    void aMarkerTakesAnOffsetThatConsumersPassAndConditionalAppendsIgnore() throws Exception {
        try (var producer = producer(60_000);
                var consumer = kafka.consumer("root", "fetch.max.wait.ms", 50)) {
            write(producer, "pen");
            producer.commitTransaction();
            Background.until(() -> end(0, IsolationLevel.READ_COMMITTED) == 2);
            consumer.assign(List.of(partition(0)));

            assertThat(TestKafka.take(consumer, 1)).map(ConsumerRecord::offset).containsExactly(0L);
            assertThat(consumer.position(partition(0))).isEqualTo(2);
        }
        NamedLog all = root.log(name).readUncommitted();
        List<Message> ink = List.of(Message.of("ink"));
        assertThat(all.offsets()).isEqualTo(new OffsetRange(0, 1));
        assertThat(agents.admin("a", "/console/topics/" + name).body())
                .contains("\"next\":2,\"records\":1");

        assertThatExceptionOfType(UnexpectedEndException.class)
                .isThrownBy(() -> all.appendIfEndsAt(0, ink))
                .matches(rejected -> rejected.end() == 1);
        assertThat(all.appendIfEndsAt(1, ink)).isEqualTo(new OffsetRange(2, 3));
        for (long stale : List.of(1L, 2L)) {
            assertThatExceptionOfType(UnexpectedEndException.class)
                    .isThrownBy(() -> all.appendIfEndsAt(stale, ink))
                    .matches(rejected -> rejected.end() == 3);
        }
    }

    @Test
    void aSuccessorFencesAZombieAndATimeoutEndsAnAbandonedTransaction() throws Exception {
        try (var zombie = producer(60_000)) {
            write(zombie, "zombie");
            try (var successor = producer(2_000)) {
                assertThatThrownBy(zombie::commitTransaction)
                        .isInstanceOf(ProducerFencedException.class);
                write(successor, "abandoned");
                assertThat(committed(0)).isEmpty();
                assertThatThrownBy(successor::commitTransaction)
                        .isInstanceOf(ProducerFencedException.class);
            }
        }
    }

    @Test
    void aDeletionOfAGroupOrOfItsOffsetsIncludesThePendingOnes() throws Exception {
        var five = new OffsetAndMetadata(5);
        try (var producer = producer(120_000);
                var deleted = kafka.consumer("root", "group.id", name);
                var onlyPending = kafka.consumer("root", "group.id", name + "-new");
                var shortened = kafka.consumer("root", "group.id", name + "-short")) {
            deleted.commitSync(Map.of(partition(0), new OffsetAndMetadata(1)));
            producer.beginTransaction();
            for (var consumer : List.of(deleted, onlyPending, shortened)) {
                producer.sendOffsetsToTransaction(
                        Map.of(partition(0), five, partition(1), five), consumer.groupMetadata());
            }

            admin.deleteConsumerGroups(List.of(name, name + "-new")).all().get();
            admin.deleteConsumerGroupOffsets(name + "-short", Set.of(partition(0))).all().get();
            producer.commitTransaction();

            assertThat(committed(name)).isEmpty();
            assertThat(committed(name + "-new")).isEmpty();
            assertThat(committed(name + "-short")).containsOnlyKeys(partition(1));
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> committed(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
    }

    @Test
    @Tag("long")
    void offsetsAreUnstableUntilTheirTransactionEndsEvenOnANewCoordinator() throws Exception {
        try (var producer = producer(120_000);
                var consumer = kafka.consumer("root", "group.id", name)) {
            write(producer, "aborted");
            producer.sendOffsetsToTransaction(
                    Map.of(partition(0), new OffsetAndMetadata(3)), consumer.groupMetadata());
            producer.abortTransaction();
            assertThat(consumer.committed(Set.of(partition(0))).get(partition(0))).isNull();

            write(producer, "committed");
            producer.sendOffsetsToTransaction(
                    Map.of(partition(0), new OffsetAndMetadata(7)), consumer.groupMetadata());
            String first = coordinator();
            try (RawKafka raw = kafka.raw(first, Optional.of("root"))) {
                var topic =
                        new OffsetFetchRequestData.OffsetFetchRequestTopic()
                                .setName(name)
                                .setPartitionIndexes(List.of(0));
                var request =
                        new OffsetFetchRequestData()
                                .setGroupId(name)
                                .setTopics(List.of(topic))
                                .setRequireStable(true);
                assertThat(raw.call(request, 7).errorCounts())
                        .containsKey(Errors.UNSTABLE_OFFSET_COMMIT);
            }
            agents.stop(first);
            producer.commitTransaction();

            assertThat(consumer.committed(Set.of(partition(0))).values())
                    .map(OffsetAndMetadata::offset)
                    .containsExactly(7L);
            assertThat(committed(0)).containsExactly("committed").isEqualTo(committed(1));
            agents.start(first);
            TestPartitions.awaitLedBy(root, "kafka:groups", first);
        }
    }

    private String coordinator() {
        return TestPartitions.awaitWhole(root, "kafka:groups", 3).getLeader();
    }

    @Test
    void anOperatorFindsAnOpenTransactionAndAbortsItInAllPartitions() throws Exception {
        try (var producer = producer(120_000)) {
            write(producer, "stuck");
            var described = admin.describeTransactions(List.of(name)).description(name).get();
            ProducerState writer =
                    admin.describeProducers(List.of(partition(0)))
                            .partitionResult(partition(0))
                            .get()
                            .activeProducers()
                            .getFirst();
            assertThat(described.topicPartitions()).containsOnly(partition(0), partition(1));
            assertThat(admin.listTransactions().all().get())
                    .contains(
                            new TransactionListing(
                                    name, writer.producerId(), TransactionState.ONGOING));
            assertThat(writer.currentTransactionStartOffset()).hasValue(0);

            admin.abortTransaction(
                            new AbortTransactionSpec(
                                    partition(0),
                                    writer.producerId(),
                                    (short) writer.producerEpoch(),
                                    0))
                    .all()
                    .get();

            assertThat(committed(1)).isEmpty();
            assertThatThrownBy(producer::commitTransaction)
                    .isInstanceOf(ProducerFencedException.class);
        }
    }

    @Test
    void eachReplicaDescribesAProducerWithTheCoordinatorsEpochOfItsMarker() throws Exception {
        try (var producer = producer(60_000)) {
            write(producer, "committed");
            producer.commitTransaction();
        }

        for (var node : admin.describeCluster().nodes().get()) {
            var options = new DescribeProducersOptions().brokerId(node.id());
            Background.until(() -> coordinatorEpochs(options).equals(List.of(OptionalInt.of(0))));
        }
    }

    private List<OptionalInt> coordinatorEpochs(DescribeProducersOptions options) {
        return admin
                .describeProducers(List.of(partition(0)), options)
                .partitionResult(partition(0))
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .activeProducers()
                .stream()
                .map(ProducerState::coordinatorEpoch)
                .toList();
    }

    @Test
    void aClientWithoutThePermissionGetsNoProducer() throws IOException {
        try (var producer = kafka.producer("nobody", "transactional.id", name)) {
            assertThatThrownBy(producer::initTransactions)
                    .hasStackTraceContaining(TransactionalIdAuthorizationException.class.getName());
        }
    }

    @Test
    void aDelayedEndOfAnOldClientDoesNotEndItsNextTransaction() throws Exception {
        producer(60_000).close(); // creates the coordinator
        String leader = root.logs().describe(name).getCopies(0).getNode();
        TestPartitions.awaitLedBy(root, name, leader);
        try (RawKafka abandoned = kafka.raw(coordinator(), Optional.of("root"));
                RawKafka data = kafka.raw(leader, Optional.of("root"))) {
            var init =
                    new InitProducerIdRequestData()
                            .setTransactionalId(name)
                            .setTransactionTimeoutMs(60_000);
            var producer = (InitProducerIdResponseData) abandoned.call(init, 4).data();
            var add =
                    new AddPartitionsToTxnRequestData()
                            .setV3AndBelowTransactionalId(name)
                            .setV3AndBelowProducerId(producer.producerId())
                            .setV3AndBelowProducerEpoch(producer.producerEpoch());
            add.v3AndBelowTopics()
                    .add(new AddPartitionsToTxnTopic().setName(name).setPartitions(List.of(0)));
            var end =
                    new EndTxnRequestData()
                            .setTransactionalId(name)
                            .setProducerId(producer.producerId())
                            .setProducerEpoch(producer.producerEpoch());

            assertThat(produce(data, producer, 0, "not added")).isEqualTo("INVALID_TXN_STATE");
            assertThat(abandoned.call(add, 3).errorCounts()).containsOnlyKeys(Errors.NONE);
            assertThat(produce(data, producer, 0, "first")).isEqualTo("0");
            try (RawKafka live = kafka.raw(coordinator(), Optional.of("root"))) {
                assertThat(live.call(end, 3).errorCounts()).containsOnlyKeys(Errors.NONE);
                assertThat(live.call(add, 3).errorCounts()).containsOnlyKeys(Errors.NONE);
                assertThat(produce(data, producer, 1, "second"))
                        .as("the first batch after an abort")
                        .isEqualTo("NOT_ENOUGH_REPLICAS");
                assertThat(produce(data, producer, 1, "second")).isEqualTo("2");

                assertThat(abandoned.call(end, 3).errorCounts())
                        .containsOnlyKeys(Errors.COORDINATOR_LOAD_IN_PROGRESS);
                assertThat(live.call(end.setCommitted(true), 3).errorCounts())
                        .containsOnlyKeys(Errors.NONE);
            }
            assertThat(committed(0)).containsExactly("second");
        }
    }

    @Test
    void anOffsetOfAGroupThatWasNotAddedIsAbortableForAClientThatKnowsThatError() throws Exception {
        producer(60_000).close(); // creates the coordinator
        try (RawKafka raw = kafka.raw(coordinator(), Optional.of("root"))) {
            var init =
                    new InitProducerIdRequestData()
                            .setTransactionalId(name)
                            .setTransactionTimeoutMs(60_000);
            var producer = (InitProducerIdResponseData) raw.call(init, 4).data();
            var topic = new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic().setName(name);
            topic.partitions()
                    .add(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition());
            var commit =
                    new TxnOffsetCommitRequestData()
                            .setTransactionalId(name)
                            .setProducerId(producer.producerId())
                            .setProducerEpoch(producer.producerEpoch())
                            .setGroupId(name)
                            .setTopics(List.of(topic));

            assertThat(raw.call(commit, 3).errorCounts())
                    .containsOnlyKeys(Errors.INVALID_TXN_STATE);
            assertThat(raw.call(commit, 4).errorCounts())
                    .containsOnlyKeys(Errors.TRANSACTION_ABORTABLE);
        }
    }

    private String produce(
            RawKafka raw, InitProducerIdResponseData producer, int sequence, String value)
            throws IOException {
        raw.produce(
                name,
                MemoryRecords.withTransactionalRecords(
                        Compression.NONE,
                        producer.producerId(),
                        producer.producerEpoch(),
                        sequence,
                        new SimpleRecord(value.getBytes(UTF_8))),
                -1,
                name);
        return raw.produced();
    }
}
