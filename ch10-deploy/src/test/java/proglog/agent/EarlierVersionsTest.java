package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.Unzipped;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.UnexpectedEndException;

/// Opens the directories and restores the backups that earlier versions wrote.
///
/// The files of commit cd478c48 were written with the clock in the year 2099, so that their
/// producers and groups do not expire. They are of one node, which has snapshots of all its logs
/// from the time of the backup, and further entries after them.
final class EarlierVersionsTest {

    private static final long PRODUCER_IN_SNAPSHOT = 8537405140915738076L;
    private static final long PRODUCER_AFTER_SNAPSHOT = 8537405145103750621L;
    private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);

    @Test
    @Tag("seconds")
    void opensADirectoryWithNamedLogsProducersAndGroups(@TempDir Path folder) throws Exception {
        Unzipped.into(folder, EarlierVersionsTest.class, "node-cd478c48.zip");

        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            agents.start("a");

            assertHasWhatTheSnapshotsHave(agents, kafka, 8);
            try (Proglog client = agents.connect("root");
                    RawKafka raw = kafka.raw("a", Optional.of("root"))) {
                assertThat(TestPartitions.values(client.log("later")))
                        .containsExactly("after the snapshots");
                raw.produce("clicks", RawKafka.batch(PRODUCER_AFTER_SNAPSHOT, 0, 2));
                assertThat(raw.produced()).as("the offset of a retry").isEqualTo("6");
            }
            assertThat(commits(kafka, "audit")).isEqualTo(Map.of(CLICKS, new OffsetAndMetadata(7)));
        }
    }

    @Test
    @Tag("seconds")
    void restoresABackupWithNamedLogsProducersAndGroups(@TempDir Path folder) throws Exception {
        Unzipped.into(folder, EarlierVersionsTest.class, "backup-cd478c48.zip");

        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            new Restore(agents.config("a")).from(folder.resolve("all.backup"));
            agents.start("a");

            assertHasWhatTheSnapshotsHave(agents, kafka, 6);
        }
    }

    private static void assertHasWhatTheSnapshotsHave(
            TestAgents agents, TestKafka kafka, long clicks) throws Exception {
        try (Proglog client = agents.connect("root")) {
            assertThat(client.log().read(0).value().toUtf8()).isEqualTo("in the default log");
            assertHasOrders(client.log("orders"));
            TestPartitions.awaitWhole(client, "clicks", 1);
            assertThat(TestPartitions.values(client.log("clicks")))
                    .startsWith("0", "1", "2", "3", "4", "5");
        }
        try (RawKafka raw = kafka.raw("a", Optional.of("root"))) {
            raw.produce("clicks", RawKafka.batch(PRODUCER_IN_SNAPSHOT, 3, 3));
            assertThat(raw.produced()).as("the offset of a retry").isEqualTo("3");
            raw.produce("clicks", RawKafka.batch(PRODUCER_IN_SNAPSHOT, 6, 1));
            assertThat(raw.produced()).as("that of the next batch").isEqualTo("" + clicks);
        }
        assertThat(commits(kafka, "shipping"))
                .isEqualTo(Map.of(CLICKS, new OffsetAndMetadata(4, "noted")));
    }

    // The second record was a conditional append.
    private static void assertHasOrders(NamedLog orders) throws InterruptedException {
        Message ink = Message.of("ink").withKey("4712");
        assertThat(orders.read(0).message())
                .isEqualTo(Message.of("pen").withKey("4711").withHeader("source", "shop"));
        try (MessageConsumer billing = orders.consumer("billing")) {
            assertThat(billing.next().message()).isEqualTo(ink);
        }
        assertThatExceptionOfType(UnexpectedEndException.class)
                .isThrownBy(() -> orders.appendIfEndsAt(1, List.of(ink)));
        assertThat(orders.appendIfEndsAt(2, List.of(ink))).isEqualTo(new OffsetRange(2, 3));
    }

    private static Map<TopicPartition, OffsetAndMetadata> commits(TestKafka kafka, String group)
            throws Exception {
        try (Admin admin = kafka.admin("root")) {
            return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
        }
    }

    /// Of commit 9ac89fc7, from a running node with 350 records and a position.
    @Test
    @Tag("seconds")
    void restoresABackup(@TempDir Path folder) throws IOException {
        Unzipped.into(folder, EarlierVersionsTest.class, "backup-9ac89fc7.zip");

        try (TestAgents agents = TestAgents.in(folder)) {
            new Restore(agents.config("a")).from(folder.resolve("log.backup"));
            Agent agent = agents.start("a");

            assertThat(agent.log().positions().all(Deadline.after(Duration.ofSeconds(60))))
                    .isEqualTo(Map.of("billing", 100L));
            agents.awaitAll(350);
            assertThat(agent.log().offsets()).isEqualTo(new OffsetRange(0, 350));
            for (int i = 0; i < 350; i++) {
                assertThat(agent.log().read(i).value().toUtf8())
                        .isEqualTo("record " + i + " ".repeat(i * 10));
            }
        }
    }

    /// Of commit 9ac89fc7, over a link that stalled while records were appended.
    @Test
    @Tag("seconds")
    void restoresABackupWithAHoleAfterItsLastEntry(@TempDir Path folder) throws IOException {
        Unzipped.into(folder, EarlierVersionsTest.class, "backup-with-hole-9ac89fc7.zip");

        try (TestAgents agents = TestAgents.in(folder)) {
            new Restore(agents.config("a")).from(folder.resolve("hole.backup"));
            Agent agent = agents.start("a");

            agents.awaitAll(1050);
            assertThat(agent.log().read(1049).value().toUtf8()).isEqualTo("x".repeat(1000));
        }
    }
}
