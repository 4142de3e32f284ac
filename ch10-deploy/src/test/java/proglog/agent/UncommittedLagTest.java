package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.cli.TestCommands;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The topic `orders` has 100 records in each of three partitions.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class UncommittedLagTest {

    private TestAgents agents;
    private TestKafka kafka;
    private Proglog root;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a"));
        agents.start("a");
        root = agents.connect("root");
        root.logs().create("orders", Retention.getDefaultInstance(), 3);
        for (String partition : List.of("orders", "orders:1", "orders:2")) {
            root.log(partition).append(Collections.nCopies(100, Message.of("order")));
        }
    }

    @AfterAll
    void stop() {
        root.close();
        agents.close();
    }

    private String run(String command) {
        return TestCommands.run(
                        agents.agent("a").rpcAddress(), agents.certificates(), command.split(" "))
                .replaceAll(" +", " ");
    }

    private JsonNode console(String path) {
        return JsonMapper.shared().readTree(agents.admin("a", "/console/" + path).body());
    }

    private List<Long> series(String name, String consumer) {
        String start = "proglog_consumer_%s{proglog_consumer=\"%s\"".formatted(name, consumer);
        return agents.admin("a", "/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(start))
                .sorted()
                .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .toList();
    }

    @Test
    void aGroupThatHasCommittedInOnePartitionLagsInTheOthers() throws Exception {
        try (Admin admin = kafka.admin("root")) {
            var offsets = Map.of(new TopicPartition("orders", 1), new OffsetAndMetadata(92));
            admin.alterConsumerGroupOffsets("billing", offsets).all().get();
        }

        Background.until(() -> series("lag", "group:billing").equals(List.of(100L, 8L, 100L)));
        assertThat(series("position", "group:billing")).containsExactly(-1L, 92L, -1L);
        assertThat(run("groups billing").lines())
                .contains(
                        "billing Empty 0 208 orders",
                        "orders 0 - 100 100 -",
                        "orders 1 92 100 8 -",
                        "orders 2 - 100 100 -");
        JsonNode shown = console("group?name=billing");
        assertThat(shown.at("/group/lag").asLong()).isEqualTo(208);
        assertThat(run("positions --topic orders group:billing").lines())
                .contains("group:billing 0 - 100", "group:billing 1 92 8", "group:billing 2 - 100");
        assertThat(shown.path("offsets").findValues("lag"))
                .map(JsonNode::asLong)
                .containsExactly(100L, 8L, 100L);
    }

    @Test
    void aConsumerThatHasSavedInOnePartitionLagsInTheOthers() {
        new ConsumerOffsets(root.log("orders:1").values().channel()).reset("audit", 92);

        assertThat(series("lag", "audit")).containsExactlyInAnyOrder(100L, 8L, 100L);
        assertThat(series("position", "audit")).containsExactlyInAnyOrder(-1L, 92L, -1L);
        assertThat(run("positions --topic orders audit"))
                .contains("audit 0 - 100", "audit 1 92 8", "audit 2 - 100");
        assertThat(console("topics/orders/positions").findValues("lag"))
                .map(JsonNode::asLong)
                .containsExactly(208L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aGroupThatNeverCommitsLagsByAllRecords(String protocol) throws Exception {
        try (var consumer =
                kafka.consumer(
                        "root",
                        "group.id",
                        protocol,
                        "group.protocol",
                        protocol,
                        "enable.auto.commit",
                        false)) {
            consumer.subscribe(List.of("orders"));
            TestKafka.take(consumer, 300);

            assertThat(root.logs().describeGroup(protocol).getSubscribedList())
                    .containsExactly("orders");
            Background.until(
                    () -> series("lag", "group:" + protocol).equals(List.of(100L, 100L, 100L)));
            assertThat(run("groups " + protocol)).contains(" 1 300 orders");
            assertThat(console("group?name=" + protocol).at("/group/lag").asLong()).isEqualTo(300);
        }
    }

    @Test
    void kafkasToolsAreToldThatOffsetsDoNotExpire() throws Exception {
        try (Admin admin = kafka.admin("root")) {
            String id = admin.describeCluster().nodes().get().iterator().next().idString();
            var broker = new ConfigResource(ConfigResource.Type.BROKER, id);

            assertThat(admin.describeConfigs(List.of(broker)).all().get().values())
                    .map(settings -> settings.get("offsets.retention.minutes").value())
                    .containsExactly("2147483647");
        }
    }
}
