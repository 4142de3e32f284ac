package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Unzipped;
import proglog.consensus.ClusterIdentity;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.topics.v1.DescribeHoldRequest;
import proglog.topics.v1.ExpiryGrpc;

/// Opens the directory and restores the backup that commit 6d574c47 wrote in format 8. Its clock
/// was in the year 2089, so that its hold does not end.
///
/// The node was restored with `orders`, and its hold was extended. `clicks` and the groups'
/// partition were born afterwards, and have stored no vote. `nobody` may read `clicks` from
/// 127.0.0.0/8, and `orders` from 10.0.0.0/8. After the backup, `clicks` got a record, and `later`
/// was born.
@Tag("seconds")
final class EarlierBirthsAndHoldsTest {

    private static final String IDENTITY = "restored-20890118T225028Z-edf81632cde684b4";
    private static final long HELD_UNTIL_MILLIS = 3_757_531_828_787L;
    private static final long LAST_ID = 0x62ce69520962830cL;

    @TempDir private Path directory;

    @Test
    void opensADirectory() throws Exception {
        Unzipped.into(directory, getClass(), "node-6d574c47.zip");

        try (TestAgents agents = TestAgents.in(directory)) {
            TestKafka kafka = start(agents);
            try (Proglog root = agents.connect("root")) {
                assertHasTheTopics(agents, kafka, root, "home", "cart");
                assertThat(TestPartitions.values(root.log("later")))
                        .containsExactly("after the backup");
                assertThat(identity(agents)).isEqualTo(IDENTITY);
                assertThat(heldUntilMillis(root)).isEqualTo(HELD_UNTIL_MILLIS);

                root.logs().create("new");

                assertThat(root.logs().describe("new").getId()).isEqualTo(LAST_ID + 1);
            }
        }
    }

    @Test
    void restoresABackup() throws Exception {
        Unzipped.into(directory, getClass(), "backup-6d574c47.zip");

        try (TestAgents agents = TestAgents.in(directory)) {
            new Restore(agents.config("a")).from(directory.resolve("all.backup"));
            TestKafka kafka = start(agents);
            try (Proglog root = agents.connect("root")) {
                assertHasTheTopics(agents, kafka, root, "home");
                assertThat(identity(agents)).startsWith("restored-").isNotEqualTo(IDENTITY);
                Background.until(() -> heldUntilMillis(root) > System.currentTimeMillis());

                root.logs().create("new");

                assertThat(root.logs().describe("new").getId() >>> 32).isNotEqualTo(LAST_ID >>> 32);
            }
        }
    }

    private static TestKafka start(TestAgents agents) throws IOException {
        TestKafka kafka = new TestKafka(agents, List.of("a"));
        agents.start("a");
        Background.until(() -> agents.isReady("a"));
        return kafka;
    }

    private static void assertHasTheTopics(
            TestAgents agents, TestKafka kafka, Proglog root, String... clicks) throws Exception {
        assertThat(TestPartitions.values(root.log("orders"))).containsExactly("pen", "ink");
        assertThat(TestPartitions.values(root.log("clicks"))).containsExactly(clicks);
        assertThat(root.log("clicks").append(Message.of("next"))).isEqualTo(clicks.length);
        try (Proglog nobody = agents.connect("nobody");
                Admin admin = kafka.admin("root")) {
            assertThat(nobody.log("clicks").read(0).message()).isEqualTo(Message.of("home"));
            assertThatThrownBy(() -> nobody.log("orders").read(0))
                    .hasStackTraceContaining("PERMISSION_DENIED");
            assertThat(
                            admin.listConsumerGroupOffsets("billing")
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                    .isEqualTo(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)));
        }
    }

    private static String identity(TestAgents agents) throws IOException {
        return ClusterIdentity.read(agents.config("a").data()).text();
    }

    private static long heldUntilMillis(Proglog client) {
        return ExpiryGrpc.newBlockingStub(client.channel())
                .describeHold(DescribeHoldRequest.getDefaultInstance())
                .getUntilMillis();
    }
}
