package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.grpc.LogReplacedException;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;

/// What running clients see when a log has lost records, and gives their offsets to others.
@Tag("seconds")
final class RewrittenHistoryTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<String> NEW =
            IntStream.range(0, 15).mapToObj(i -> "new-" + i).toList();

    @TempDir private Path folder;
    private TestAgents agents;
    private TestKafka kafka;

    @BeforeEach
    void start() throws IOException {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a"));
        agents.start("a");
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore", "recover"})
    void anOpenTransactionIsAbortedAndItsIdGetsANewProducerId(String command) throws Exception {
        Path backup = folder.resolve("backup");
        try (Proglog root = agents.connect("root");
                Admin admin = kafka.admin("root");
                var before =
                        kafka.producer(
                                "root",
                                "transactional.id",
                                "app",
                                "transaction.timeout.ms",
                                600_000);
                var after = kafka.producer("root", "transactional.id", "app");
                var consumer = kafka.consumer("root", "isolation.level", "read_committed")) {
            root.logs().create("orders");
            before.initTransactions();
            before.beginTransaction();
            send(before, "undecided", 2);
            long producerId =
                    admin.describeTransactions(List.of("app"))
                            .description("app")
                            .get()
                            .producerId();
            if (command.equals("restore")) {
                Backup.write(root.channel(), backup);
                restore(backup, "first");
            } else {
                agents.stop("a");
                recover();
            }

            try (var plain = kafka.producer("root")) {
                send(plain, "plain", 1);
            }
            consumer.assign(List.of(ORDERS));
            assertThat(TestKafka.take(consumer, 1))
                    .map(ConsumerRecord::value)
                    .containsExactly("plain-0");
            assertThatThrownBy(before::commitTransaction)
                    .isInstanceOf(ProducerFencedException.class);
            after.initTransactions();
            assertThat(
                            admin.describeTransactions(List.of("app"))
                                    .description("app")
                                    .get()
                                    .producerId())
                    .isNotEqualTo(producerId);
        }
    }

    @Test
    @Tag("long")
    void kafkasClientsGoOnAfterARestoreAndSkipNothing() throws Exception {
        Path backup = folder.resolve("backup");
        try (Proglog root = agents.connect("root");
                Admin admin = kafka.admin("root");
                var producer = kafka.producer("root");
                var plain = kafka.consumer("root", "auto.offset.reset", "latest");
                var member = member()) {
            root.logs().create("orders");
            send(producer, "old", 10);
            plain.assign(List.of(ORDERS));
            plain.seek(ORDERS, 0);
            TestKafka.take(member, 10);
            // As if the groups were of a later moment than the topic.
            admin.alterConsumerGroupOffsets("absent", Map.of(ORDERS, new OffsetAndMetadata(20)))
                    .all()
                    .get();
            Backup.write(root.channel(), backup);
            send(producer, "lost", 10);
            TestKafka.take(plain, 20);
            TestKafka.take(member, 10);
            restore(backup, "first");
            int epoch = leaderEpoch();
            assertThat(epoch).isGreaterThan(1_000_000);

            send(producer, "new", 15);
            member.commitSync(
                    Map.of(ORDERS, new OffsetAndMetadata(20))); // stale, and without an epoch

            assertThat(committed(admin, "billing")).isEqualTo(10);
            assertThat(committed(admin, "absent")).isEqualTo(10);
            assertThat(TestKafka.take(plain, 15)).map(ConsumerRecord::value).isEqualTo(NEW);
            assertThat(TestKafka.take(member, 15))
                    .map(ConsumerRecord::value)
                    .startsWith(NEW.toArray(String[]::new));
        }
        try (Proglog root = agents.connect("root");
                Admin admin = kafka.admin("root")) {
            assertThat(root.logs().describe("orders").getRecoveredEnd()).isEqualTo(10);
            try (var member = member()) {
                assertThat(TestKafka.take(member, 15)).map(ConsumerRecord::value).isEqualTo(NEW);
                member.commitSync(Map.of(ORDERS, new OffsetAndMetadata(25)));
                assertThat(committed(admin, "billing")).isEqualTo(25);
                assertThatIllegalStateException()
                        .isThrownBy(() -> root.logs().resetGroup("orders", "billing", 0))
                        .withMessageContaining("has members");
            }
            root.logs().resetGroup("orders", "absent", 20);
            assertThat(committed(admin, "absent")).isEqualTo(20);
        }
    }

    private KafkaConsumer<String, String> member() throws IOException {
        var member = kafka.consumer("root", "group.id", "billing", "enable.auto.commit", false);
        member.subscribe(List.of("orders"));
        return member;
    }

    private static void send(KafkaProducer<String, String> producer, String prefix, int count)
            throws Exception {
        for (int i = 0; i < count; i++) {
            producer.send(new ProducerRecord<>("orders", prefix + "-" + i)).get();
        }
    }

    private static long committed(Admin admin, String group) throws Exception {
        var all = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
        return all.getOrDefault(ORDERS, new OffsetAndMetadata(0)).offset();
    }

    private void restore(Path backup, String aside) throws IOException {
        agents.stop("a");
        Files.move(agents.config("a").data(), folder.resolve(aside));
        new Restore(agents.config("a")).from(backup);
        agents.start("a");
        try (Proglog root = agents.connect("root")) {
            TestPartitions.awaitWhole(root, "orders", 1);
        }
    }

    private void recover() throws IOException {
        new Restore(agents.config("a")).recover();
        agents.settings("a").put(Setting.CLUSTER_ID, "proglog-2");
        agents.start("a");
    }

    private int leaderEpoch() throws Exception {
        try (RawKafka raw = kafka.raw("a", Optional.of("root"))) {
            var request = new MetadataRequest.Builder(List.of("orders"), false).build().data();
            var topics = ((MetadataResponseData) raw.call(request, 12).data()).topics();
            return topics.find("orders").partitions().getFirst().leaderEpoch();
        }
    }

    @Test
    void aConsumerCannotSaveAPositionBehindALostRecord() throws Exception {
        Path before = folder.resolve("before");
        try (Proglog root = agents.connect("root")) {
            NamedLog orders = root.logs().create("orders");
            orders.append(Message.of("old"));
            Path files = TestPartitions.directory(agents, "a", root.logs().describe("orders"));
            agents.stop("a");
            copy(files, before);
            agents.start("a");
            orders.append(Message.of("lost"));
            try (MessageConsumer billing = orders.consumer("billing")) {
                billing.next();
                billing.save();
                billing.next();
                agents.stop("a");
                Files.move(files, folder.resolve("lost"));
                Files.move(before, files);
                recover();
                orders.append(List.of(Message.of("new"), Message.of("newer")));

                assertThatThrownBy(billing::save).isInstanceOf(LogReplacedException.class);
                assertThatThrownBy(billing::next).isInstanceOf(LogReplacedException.class);
            }
            try (MessageConsumer again = orders.consumer("billing")) {
                assertThat(again.next().offset()).isZero();
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
