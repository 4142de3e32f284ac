package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.PositionList;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;

/// A log has its majority, while the catalogue or the log of the consumer groups has none.
@Tag("cluster")
@Timeout(300)
final class CatalogueOutageTest {

    private static final List<String> NODES = List.of("a", "b", "c", "d");

    @TempDir private Path folder;
    private TestAgents agents;
    private TestKafka kafka;
    private List<String> withOrders = List.of();
    private List<String> withGroups = List.of();

    @BeforeEach
    void start() throws IOException {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, NODES);
        // Both partitions are then on b and c.
        Map.of("a", "1", "b", "2", "c", "2", "d", "1")
                .forEach((node, most) -> agents.settings(node).put(Setting.MAX_LOG_COPIES, most));
        agents.startThree();
    }

    private void prepareLogs() throws Exception {
        try (Proglog client = agents.connect("root");
                Admin admin = kafka.admin("root")) {
            client.logs().create("orders").append(List.of(Message.of("read"), Message.of("old")));
            var position = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1));
            admin.alterConsumerGroupOffsets("billing", position).all().get();
            withOrders = TestPartitions.nodes(TestPartitions.awaitWhole(client, "orders", 3));
            withGroups = TestPartitions.nodes(TestPartitions.awaitWhole(client, "kafka:groups", 3));
        }
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    @Tag("long")
    void newClientsOfEveryKindUseTheLog() throws Exception {
        agents.start("d");
        Background.until(() -> agents.isReady("d"));
        prepareLogs();
        List<String> left = withOrders.stream().filter(withGroups::contains).limit(2).toList();
        stopAllBut(left);

        try (Proglog client = agents.connect("root")) {
            NamedLog orders = client.log("orders");
            assertThat(orders.append(Message.of("ours"))).isEqualTo(2);
            try (MessageConsumer audit = orders.consumer("audit")) {
                assertThat(audit.next().message()).isEqualTo(Message.of("read"));
                audit.save();
            }
            assertThat(client.logs().describe("orders").getIsStale()).isTrue();
            ListLogsResponse all = client.logs().list();
            assertThat(all.getIsStale()).isTrue();
            assertThat(all.getLogsList()).map(LogInfo::getName).contains("orders");
        }
        assertThat(agents.admin(left.getFirst(), "/logs/orders/records/2").statusCode())
                .isEqualTo(200);
        assertThat(agents.admin(left.getFirst(), "/console/logs").body())
                .contains("\"isKnown\":false", "\"name\":\"orders\"");
        try (var producer = kafka.producer("root");
                var billing = kafka.consumer("root", "group.id", "billing")) {
            producer.send(new ProducerRecord<>("orders", "theirs")).get();
            billing.subscribe(List.of("orders"));
            assertThat(TestKafka.take(billing, 3))
                    .map(ConsumerRecord::value)
                    .containsExactly("old", "ours", "theirs");
            billing.commitSync();
        }
    }

    @Test
    @Tag("slow")
    void positionsAreListedWithoutTheGroupsIfTheirLogHasNoMajority() throws Exception {
        prepareLogs();
        try (Proglog client = agents.connect("root")) {
            LogInfo groups = client.logs().describe("kafka:groups");
            for (String node : List.of("b", "c")) {
                agents.stop(node);
                Files.move(
                        TestPartitions.directory(agents, node, groups),
                        folder.resolve("lost-" + node));
            }
            agents.launch("b");
            agents.launch("c");
            NamedLog orders = client.log("orders");
            try (MessageConsumer audit = orders.consumer("audit")) {
                audit.save();
            }

            PositionList list = new ConsumerOffsets(orders.values().channel()).listAvailable();

            assertThat(list.current()).map(PositionList.Entry::name).containsExactly("audit");
            assertThat(list.omission()).contains("consumer groups");
        }
    }

    // One after the other, the first would lose its vote, and the others would keep a majority.
    private void stopAllBut(List<String> left) {
        List<Agent> lost =
                NODES.stream().filter(node -> !left.contains(node)).map(agents::agent).toList();
        List<Thread> stopping =
                lost.stream().map(agent -> Thread.ofPlatform().start(agent::close)).toList();
        Background.until(() -> stopping.stream().noneMatch(Thread::isAlive));
        lost.forEach(agents::forget);
        for (String node : left) {
            Background.until(
                    () -> agents.agent(node).log().consensus().leadership().leader().isEmpty());
        }
    }
}
