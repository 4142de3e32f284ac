package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.OffsetRange;
import proglog.Unzipped;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;

/// Opens the directory and restores the backup that commit 92571253 wrote, with its users file.
///
/// The cluster had four nodes in three zones, and its clock was in the year 2099. The replica of
/// `orders` was moved to the node `a`, the group `audit` was deleted, and retention trimmed
/// `clicks`. After the backup, `orders` got a record, the group `shipping` was deleted, retention
/// trimmed again, and the other nodes left. The retention limit was raised after each trim, so that
/// today's node deletes nothing by itself.
@Tag("seconds")
final class EarlierClusterTest {

    @TempDir private Path directory;

    @Test
    void opensADirectory() throws Exception {
        Unzipped.into(directory, EarlierClusterTest.class, "node-92571253.zip");

        try (TestAgents agents = TestAgents.in(directory)) {
            TestKafka kafka = start(agents);

            assertHasTheTopics(agents, List.of("pen", "ink", "tea"), new OffsetRange(58, 70));
            assertTheUserSees(kafka, "billing");
        }
    }

    @Test
    void restoresABackup() throws Exception {
        Unzipped.into(directory, EarlierClusterTest.class, "backup-92571253.zip");

        try (TestAgents agents = TestAgents.in(directory)) {
            new Restore(agents.config("a")).from(directory.resolve("all.backup"));
            TestKafka kafka = start(agents);

            assertHasTheTopics(agents, List.of("pen", "ink"), new OffsetRange(28, 40));
            assertTheUserSees(kafka, "billing", "shipping");
        }
    }

    // A zone is a setting, which no file of a node stores.
    private TestKafka start(TestAgents agents) throws IOException {
        TestKafka kafka = new TestKafka(agents, List.of("a"));
        agents.settings("a").put(Setting.ZONE, "east");
        agents.settings("a").put(Setting.USERS_FILE, directory.resolve("users.scram").toString());
        agents.start("a");
        return kafka;
    }

    private static void assertHasTheTopics(
            TestAgents agents, List<String> orders, OffsetRange retained) throws IOException {
        try (Proglog client = agents.connect("root")) {
            assertThat(TestPartitions.nodes(TestPartitions.awaitWhole(client, "orders", 1)))
                    .containsExactly("a");
            NamedLog moved = client.log("orders");
            assertThat(moved.append(Message.of("next"))).isEqualTo(orders.size());
            assertThat(TestPartitions.values(moved)).startsWith(orders.toArray(String[]::new));

            assertThat(TestPartitions.awaitWhole(client, "clicks", 1).getRetention().getBytes())
                    .isEqualTo(100_000_000);
            NamedLog clicks = client.log("clicks");
            assertThat(clicks.offsets()).isEqualTo(retained);
            for (long offset = retained.first(); offset < retained.next(); offset++) {
                assertThat(clicks.read(offset).message().value().toUtf8())
                        .isEqualTo("x".repeat(100_000));
            }
        }
    }

    private static void assertTheUserSees(TestKafka kafka, String... groups) throws Exception {
        Map<String, Object> settings = kafka.settings("root");
        settings.keySet().removeIf(name -> name.startsWith("ssl.keystore"));
        settings.put("security.protocol", "SASL_SSL");
        settings.put("sasl.mechanism", "SCRAM-SHA-512");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required"
                        + " username=root password=\"correct-horse\";");
        try (Admin admin = Admin.create(settings)) {
            assertThat(admin.describeCluster().nodes().get())
                    .map(Node::rack)
                    .containsExactly("east");
            assertThat(commits(admin, "billing"))
                    .isEqualTo(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)));
            assertThat(commits(admin, "audit")).isEmpty();
            assertThat(admin.listGroups().all().get())
                    .map(GroupListing::groupId)
                    .containsExactlyInAnyOrder(groups);
        }
    }

    private static Map<TopicPartition, OffsetAndMetadata> commits(Admin admin, String group)
            throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
    }
}
