package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.topics.v1.BalancerGrpc;
import proglog.topics.v1.CancelRequest;
import proglog.topics.v1.RebalanceRequest;
import proglog.topics.v1.RebalanceRequest.Step;
import proglog.topics.v1.RebalanceResponse;

/// What a cluster remembers of its nodes, and what it moves when they stop.
@Tag("cluster")
@Timeout(300)
@Tag("long")
final class ClusterShapeTest {

    @TempDir private Path folder;

    @Test
    void aBrokerKeepsItsIdAndListsItsTopicsWithoutAMajority() throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a-1", "b-1"));
            agents.start("a-1");
            try (Admin admin = kafka.admin("root");
                    Proglog client = agents.connect("root")) {
                assertThat(ids(admin)).isEqualTo(Map.of(kafka.port("a-1"), 1));
                agents.start("b-1");
                Background.until(() -> ids(admin).size() == 2);
                assertThat(ids(admin)).containsEntry(kafka.port("a-1"), 1);
                assertThat(ids(admin).values()).doesNotHaveDuplicates();

                client.logs().create("orders");
                var position = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0));
                admin.alterConsumerGroupOffsets("billing", position).all().get();
                agents.stop("b-1");

                ListLogsResponse all = client.logs().list();
                assertThat(all.getIsStale()).isTrue();
                assertThat(all.getLogsList()).map(LogInfo::getName).contains("orders");
                assertThat(client.logs().describe("orders").getIsStale()).isTrue();
                assertThatThrownBy(client.logs()::groups)
                        .hasMessageContaining("without a majority");
            }
        }
    }

    // By port.
    private static Map<Integer, Integer> ids(Admin admin) {
        return admin
                .describeCluster()
                .nodes()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .stream()
                .collect(Collectors.toMap(Node::port, Node::id));
    }

    @Test
    @Tag("slow")
    void stopsMoveNothingAndDrainingOutlastsARestart() throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.startThree();
            agents.start("d");
            Background.until(() -> agents.isReady("d"));
            try (Proglog client = agents.connect("root")) {
                var balancer = BalancerGrpc.newBlockingStub(client.channel());
                var drain = RebalanceRequest.newBuilder().addWithout("d").setStep(Step.STEP_FIRST);
                var _ = balancer.rebalance(drain.build());
                restart(agents, "d");
                client.logs().create("orders").append(Message.of("kept"));
                assertThat(nodes(client)).containsExactly("a", "b", "c");

                restart(agents, "b", "c");

                assertThat(nodes(client)).containsExactly("a", "b", "c");
                RebalanceResponse plan = balancer.rebalance(RebalanceRequest.getDefaultInstance());
                assertThat(plan.getNodes(3).getIsDraining()).isTrue();
                assertThat(balancer.cancel(CancelRequest.getDefaultInstance()).getDrainedList())
                        .containsExactly("d");
                drain.setCancellations(plan.getCancellations());
                assertThat(balancer.rebalance(drain.build()).getIsCancelled()).isTrue();
                assertThat(balancer.rebalance(RebalanceRequest.getDefaultInstance()).getNodesList())
                        .noneMatch(RebalanceResponse.Node::getIsDraining);
            }
        }
    }

    private static List<String> nodes(Proglog client) {
        return TestPartitions.nodes(TestPartitions.awaitWhole(client, "orders", 3));
    }

    private static void restart(TestAgents agents, String... nodes) throws IOException {
        List.of(nodes).forEach(agents::stop);
        for (String node : nodes) {
            agents.launch(node);
        }
        Background.until(() -> List.of("a", "b", "c", "d").stream().allMatch(agents::isReady));
    }
}
