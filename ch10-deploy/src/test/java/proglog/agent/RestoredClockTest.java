package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.OffsetRange;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;
import proglog.topics.v1.DescribeHoldRequest;
import proglog.topics.v1.ExpiryGrpc;
import proglog.topics.v1.SetHoldRequest;

/// A backup that is older than the retention of its topic and of its default log. The old cluster
/// runs on, and shows when retention would have deleted them.
@Tag("slow")
@Tag("cluster")
final class RestoredClockTest {

    private static final OffsetRange ALL = new OffsetRange(0, 3);

    @TempDir private Path folder;

    private TestAgents cluster(String name) throws IOException {
        TestAgents agents = TestAgents.in(Files.createDirectory(folder.resolve(name)));
        List.of("a", "b").forEach(node -> agents.settings(node).put(Setting.RETAIN_AGE, "1s"));
        return agents;
    }

    private static void hold(Proglog client, Duration time) {
        var request = SetHoldRequest.newBuilder().setMillis(time.toMillis()).build();
        var _ = ExpiryGrpc.newBlockingStub(client.channel()).setHold(request);
    }

    private static long heldUntil(Proglog client) {
        return ExpiryGrpc.newBlockingStub(client.channel())
                .describeHold(DescribeHoldRequest.getDefaultInstance())
                .getUntilMillis();
    }

    private static void append(TestAgents agents, Proglog client) {
        for (int i = 0; i < 3; i++) {
            agents.append(agents.agent("a"), "old");
            var _ = client.log("orders").append(Message.of("old"));
        }
    }

    private static void awaitDeletion(TestAgents agents, Proglog client) {
        Background.until(() -> agents.agent("a").log().offsets().isEmpty());
        Background.until(() -> client.log("orders").offsets().isEmpty());
    }

    @Test
    void itsRecordsOutliveARestartAndAJoinUntilTheHoldEnds() throws Exception {
        Path backup = folder.resolve("backup");
        try (TestAgents old = cluster("old");
                TestAgents restored = cluster("new")) {
            TestKafka kafka = new TestKafka(old, List.of("a"));
            old.start("a");
            try (Proglog witness = old.connect("root")) {
                var _ =
                        witness.logs()
                                .create(
                                        "orders",
                                        Retention.newBuilder().setAgeMillis(1000).build(),
                                        1,
                                        Map.of());
                var _ =
                        witness.logs()
                                .create(
                                        "kept",
                                        Retention.newBuilder()
                                                .setAgeMillis(Duration.ofDays(2).toMillis())
                                                .build(),
                                        1,
                                        Map.of());
                var _ = witness.log("kept").append(Message.of("young"));
                hold(witness, Duration.ofMinutes(1)); // so that the backup is in time
                append(old, witness);
                try (Admin admin = kafka.admin("root")) {
                    var offsets = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1));
                    admin.alterConsumerGroupOffsets("hourly", offsets).all().get();
                }
                Backup.write(witness.channel(), backup);
                hold(witness, Duration.ZERO);
                awaitDeletion(old, witness);

                restored.settings("a").put(Setting.OFFSETS_RETENTION, "2h");
                Restore restore = new Restore(restored.config("a"));
                restore.from(backup);
                assertThat(restore.expiry())
                        .filteredOn(line -> line.startsWith(" "))
                        .containsExactly(
                                "  the default log: up to 3 records older than 1s; to keep them,"
                                        + " start all nodes with retain-age 0s",
                                "  topic orders: up to 3 records older than 1s; to keep them:"
                                        + " proglog topic configure orders --retain-age 0",
                                "  group hourly: its offsets, unused for more than 2h; to keep"
                                        + " them, start a consumer of the group, or raise"
                                        + " offsets-retention on all nodes");
                Instant started = Instant.now();
                restored.start("a");
                restored.stop("a");
                restored.start("a");
                restored.start("b");
                restored.awaitAll(3);
                append(old, witness);
                awaitDeletion(old, witness);

                assertHeldAndEnd(restored, started);
            }
        }
    }

    private static void assertHeldAndEnd(TestAgents restored, Instant started) throws IOException {
        try (Proglog root = restored.connect("root");
                Proglog nobody = restored.connect("nobody")) {
            assertThat(root.log("orders").offsets()).isEqualTo(ALL);
            assertThat(restored.agent("a").log().offsets()).isEqualTo(ALL);
            assertThat(restored.agent("b").log().offsets()).isEqualTo(ALL);
            assertThat(Instant.ofEpochMilli(heldUntil(root)).minus(Duration.ofDays(1)))
                    .isBetween(started, Instant.now());
            Background.until(
                    () -> restored.admin("a", "/console/notes").body().contains("expiry_held"));
            assertThatThrownBy(() -> hold(nobody, Duration.ZERO))
                    .hasMessageContaining("PERMISSION_DENIED");
            assertThatThrownBy(() -> hold(root, Duration.ofDays(366)))
                    .hasMessageContaining("365d at most");

            hold(root, Duration.ofSeconds(3)); // it ends by itself, while the replicas rest

            awaitDeletion(restored, root);
            assertThat(heldUntil(root)).isZero();
            assertThat(root.log("kept").offsets()).isEqualTo(new OffsetRange(0, 1));
        }
    }
}
