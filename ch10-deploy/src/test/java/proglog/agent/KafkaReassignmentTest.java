package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;

@Tag("cluster")
@Tag("slow")
final class KafkaReassignmentTest {

    @Test
    void movesSeveralReplicasAtOnceWithTheirRecords(@TempDir Path directory) throws Exception {
        List<String> nodes = List.of("a", "b", "c", "d", "e");
        try (TestAgents agents = TestAgents.in(directory)) {
            TestKafka kafka = new TestKafka(agents, nodes);
            nodes.forEach(node -> agents.settings(node).put(Setting.ZONE, node));
            nodes.forEach(node -> agents.settings(node).put(Setting.ELECTION_TIMEOUT, "2s"));
            agents.startThree();
            agents.start("d");
            agents.start("e");
            Background.until(() -> nodes.stream().allMatch(agents::isReady));
            try (Admin admin = kafka.admin("root");
                    Proglog client = agents.connect("root")) {
                Background.until(() -> brokers(admin).size() == nodes.size());
                admin.createTopics(List.of(new NewTopic("t", Map.of(0, ids(admin, "a", "b", "c")))))
                        .all()
                        .get();
                client.log("t").append(Message.of("before"));

                var target = new NewPartitionReassignment(ids(admin, "e", "d", "b"));
                admin.alterPartitionReassignments(
                                Map.of(new TopicPartition("t", 0), Optional.of(target)))
                        .all()
                        .get();
                client.log("t").append(Message.of("meanwhile"));

                Background.until(() -> client.logs().describe("t").getCopiesCount() == 3);
                Background.until(() -> client.logs().describe("t").getLeader().equals("e"));
                assertThat(TestPartitions.nodes(client.logs().describe("t")))
                        .containsExactlyInAnyOrder("e", "d", "b");
                assertThat(TestPartitions.values(client.log("t")))
                        .containsExactly("before", "meanwhile");
                assertThat(admin.listPartitionReassignments().reassignments().get()).isEmpty();
            }
        }
    }

    private static List<Node> brokers(Admin admin) {
        return List.copyOf(
                admin.describeCluster().nodes().toCompletionStage().toCompletableFuture().join());
    }

    private static List<Integer> ids(Admin admin, String... zones) {
        List<Node> brokers = brokers(admin);
        return Stream.of(zones)
                .flatMap(zone -> brokers.stream().filter(broker -> zone.equals(broker.rack())))
                .map(Node::id)
                .toList();
    }
}
