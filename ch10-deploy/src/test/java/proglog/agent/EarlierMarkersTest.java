package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.OffsetRange;
import proglog.Unzipped;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;

/// Opens a directory and restores a backup of format 9.
///
/// Three transactions have written `pen`, `no` and `ink` to two topics, and the second was aborted.
/// `orders` is trimmed behind its first marker, and `prices` is compacted.
@Tag("seconds")
final class EarlierMarkersTest {

    @TempDir private Path directory;

    @Test
    void opensADirectory() throws Exception {
        Unzipped.into(directory, getClass(), "node-format-9.zip");

        try (TestAgents agents = TestAgents.in(directory)) {
            assertHasTheTopics(agents);
        }
    }

    @Test
    void restoresABackup() throws Exception {
        Unzipped.into(directory, getClass(), "backup-format-9.zip");

        try (TestAgents agents = TestAgents.in(directory)) {
            new Restore(agents.config("a")).from(directory.resolve("all.backup"));
            assertHasTheTopics(agents);
        }
    }

    private static void assertHasTheTopics(TestAgents agents) throws Exception {
        TestKafka kafka = new TestKafka(agents, List.of("a"));
        agents.start("a");
        Background.until(() -> agents.isReady("a"));
        try (Proglog root = agents.connect("root");
                var consumer = kafka.consumer("root", "isolation.level", "read_committed")) {
            NamedLog orders = root.log("orders");
            assertThat(orders.readUncommitted().offsets()).isEqualTo(new OffsetRange(1, 5));
            try (var behindThePen = orders.consumer(1)) {
                assertThat(behindThePen.next().message()).isEqualTo(Message.of("ink"));
            }
            var prices = new TopicPartition("prices", 0);
            consumer.assign(List.of(prices));
            assertThat(TestKafka.take(consumer, 1)).map(ConsumerRecord::offset).containsExactly(4L);
            assertThat(consumer.endOffsets(List.of(prices))).containsEntry(prices, 6L);
            assertThat(root.logs().describe("orders").getMarkers()).isEqualTo(3);
            assertThat(orders.append(Message.of("next"))).isEqualTo(6);
        }
    }
}
