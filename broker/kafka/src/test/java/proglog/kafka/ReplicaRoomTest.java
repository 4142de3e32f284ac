package proglog.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.kafka.protocol.LoneBroker.deadline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Appender;
import proglog.kafka.protocol.LoneBroker;
import proglog.topics.Transactions;
import proglog.topics.partition.Partition;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ProducerEpoch;

@Tag("seconds")
final class ReplicaRoomTest {

    private static final SimpleRecord RECORD = new SimpleRecord(1, new byte[1]);
    private static final int RUNS = 2100;

    @AutoClose private static LoneBroker broker;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        broker = LoneBroker.start(directory);
    }

    private static PartitionEntry state(String topic) {
        return broker.metadata().partition(topic, 0).orElseThrow();
    }

    private static Optional<String> obstacle(String topic, Partition led) {
        return broker.topics().replicas().room(40_000).obstacleToTransactions(state(topic), led);
    }

    @Test
    void abortedRecordsStopTransactionsOnlyInTheirTopicAndUntilATrim() {
        Partition aborts = broker.create("aborts", Map.of());
        Partition orders = broker.create("orders", Map.of());
        assertThat(broker.topics().groups().coordinator(deadline())).isPresent();
        Transactions transactions = broker.topics().transactions();
        ProducerEpoch producer = transactions.init("app", "", 60_000, Optional.empty(), deadline());
        transactions.begin("app", producer, List.of(state("aborts")), true, deadline());
        writeRuns(aborts, producer);
        var _ = transactions.end("app", producer, false, true, (_, _) -> {}, deadline());
        LoneBroker.await(() -> aborts.transactions().open().isEmpty());

        assertThat(obstacle("aborts", aborts)).get().asString().contains("'aborts'", "trim");
        assertThat(obstacle("orders", orders)).isEmpty();

        var _ = aborts.trim(OptionalLong.of(RUNS), deadline());
        assertThat(obstacle("aborts", aborts)).isEmpty();
    }

    private static void writeRuns(Partition partition, ProducerEpoch producer) {
        Partition.Pipeline pipeline = partition.appender();
        List<Appender.Begun> begun = new ArrayList<>();
        for (int sequence = 0; sequence < RUNS; sequence++) {
            for (MemoryRecords batch :
                    List.of(
                            MemoryRecords.withTransactionalRecords(
                                    Compression.NONE,
                                    producer.getId(),
                                    (short) producer.getEpoch(),
                                    sequence,
                                    RECORD),
                            MemoryRecords.withRecords(Compression.NONE, RECORD))) {
                begun.add(
                        pipeline.begin(
                                partition.validate(batch.buffer(), 1000, (_, _) -> {}),
                                deadline()));
            }
            if (begun.size() == 200 || sequence == RUNS - 1) {
                begun.forEach(Appender.Begun::await);
                begun.clear();
            }
        }
    }
}
