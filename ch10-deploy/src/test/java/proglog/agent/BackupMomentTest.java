package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;

/// A backup of a busy cluster, which goes on while a slow medium takes that backup.
@Tag("cluster")
final class BackupMomentTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final TopicPartition INPUT = new TopicPartition("input", 0);
    private static final int INPUTS = 5_000;
    private static final int PARTITIONS = 3;

    @TempDir private Path folder;
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final AtomicInteger committed = new AtomicInteger();

    @Test
    @Tag("long")
    void aRestoreHasWholeTransactionsTheirOffsetsTheirInputAndNoEffectWithoutItsCause()
            throws Exception {
        Path file = folder.resolve("x.backup");
        int before;
        int after;
        try (TestAgents agents = TestAgents.in(Files.createDirectory(folder.resolve("one")))) {
            TestKafka kafka = new TestKafka(agents, NODES);
            agents.startThree();
            try (Proglog root = agents.connect("root");
                    Admin admin = kafka.admin("root")) {
                createTopics(root, admin);
                try (Background<Integer> loop = Background.start(() -> process(kafka, admin));
                        Background<Integer> chain = Background.start(() -> alternate(kafka))) {
                    Background.until(() -> committed.get() >= 5);
                    before = committed.get();
                    try (StalledBackup backup = new StalledBackup(root)) {
                        after = committed.get() + 1;
                        Background.until(() -> committed.get() >= after + 5);
                        isOver.set(true);
                        assertThat(List.of(loop.result(), chain.result())).allMatch(n -> n > 0);
                        admin.deleteTopics(List.of("results")).all().get();
                        backup.finish(file);
                    }
                }
            }
            for (String node : NODES) {
                Path pinned = agents.config(node).data().resolve("pinned");
                Background.until(() -> !Files.exists(pinned) || pinned.toFile().list().length == 0);
            }
        }

        try (TestAgents agents = TestAgents.in(Files.createDirectory(folder.resolve("other")))) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            new Restore(agents.config("a")).from(file);
            agents.start("a");
            checkRestored(kafka, before, after);
        }
    }

    // The default log is larger than what a stalled client has in flight, and is sent first.
    private static void createTopics(Proglog root, Admin admin) throws Exception {
        admin.createTopics(
                        List.of(
                                TestKafka.topic("input", 1),
                                TestKafka.topic("results", PARTITIONS),
                                TestKafka.topic("chain", PARTITIONS)))
                .all()
                .get();
        root.log("input")
                .append(IntStream.range(0, INPUTS).mapToObj(i -> Message.of("" + i)).toList());
        for (int i = 0; i < 12; i++) {
            root.log().append(Bytes.wrap(new byte[1 << 20]));
        }
    }

    // Like Kafka Streams on a repartition topic, it deletes the input that it has processed.
    @SuppressWarnings("removal") // a group without members has no consumer to ask
    private int process(TestKafka kafka, Admin admin) throws Exception {
        try (var producer = kafka.producer("root", "transactional.id", "loop", "linger.ms", 0)) {
            producer.initTransactions();
            for (int next = 0; !isOver.get(); next++) {
                producer.beginTransaction();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    var _ =
                            producer.send(
                                    new ProducerRecord<>("results", partition, "", "" + next));
                }
                producer.sendOffsetsToTransaction(
                        Map.of(INPUT, new OffsetAndMetadata(next + 1)),
                        new ConsumerGroupMetadata("app"));
                producer.commitTransaction();
                committed.incrementAndGet();
                admin.deleteRecords(Map.of(INPUT, RecordsToDelete.beforeOffset(next + 1)))
                        .all()
                        .get();
            }
        }
        return committed.get();
    }

    // Each record is sent after the one before, in another partition, was acknowledged.
    private int alternate(TestKafka kafka) throws Exception {
        int next = 0;
        try (var producer = kafka.producer("root", "linger.ms", 0)) {
            for (; !isOver.get(); next++) {
                producer.send(new ProducerRecord<>("chain", next % PARTITIONS, "", "" + next))
                        .get();
            }
        }
        return next;
    }

    private static void checkRestored(TestKafka kafka, int before, int after) throws Exception {
        try (Admin admin = kafka.admin("root");
                var reader = kafka.consumer("root", "group.id", "app")) {
            int offset =
                    (int)
                            reader.committed(Set.of(INPUT))
                                    .getOrDefault(INPUT, new OffsetAndMetadata(0))
                                    .offset();
            assertThat(offset).isBetween(before, after);
            assertThat(reader.beginningOffsets(List.of(INPUT)).get(INPUT))
                    .isLessThanOrEqualTo(offset);
            List<Integer> chain = new ArrayList<>();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertThat(read(kafka, new TopicPartition("results", partition)))
                        .isEqualTo(IntStream.range(0, offset).boxed().toList());
                chain.addAll(read(kafka, new TopicPartition("chain", partition)));
            }
            assertThat(chain.stream().sorted())
                    .isNotEmpty()
                    .containsExactlyElementsOf(IntStream.range(0, chain.size()).boxed().toList());
            assertThat(admin.listTransactions().all().get())
                    .noneMatch(one -> one.state() == TransactionState.ONGOING);
        }
    }

    // It reads beyond the end of all records, so an open transaction would keep it from returning.
    private static List<Integer> read(TestKafka kafka, TopicPartition partition)
            throws IOException {
        List<Integer> values = new ArrayList<>();
        try (var all = kafka.consumer("root");
                var reader =
                        kafka.consumer(
                                "root",
                                "isolation.level",
                                "read_committed",
                                "fetch.max.wait.ms",
                                20)) {
            long end = all.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            reader.assign(List.of(partition));
            reader.seek(partition, 0);
            Background.until(() -> {
                reader.poll(Duration.ofMillis(20))
                        .forEach(record -> values.add(Integer.valueOf(record.value())));
                return reader.position(partition) >= end;
            });
        }
        return values;
    }
}
