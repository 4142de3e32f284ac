package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.loadbalance.Proglog;

/// A cluster begins format 9 while a transaction is open. Until then one node is down, and may be
/// of an earlier version: after a stop of all nodes, its format is unknown.
@Tag("cluster")
@Tag("long")
final class MarkerFormatTest {

    private static final List<String> NODES = List.of("a", "b", "c");

    @Test
    void markersTakeOffsetsOnAllReplicasOnceAllNodesHaveReportedTheFormat(@TempDir Path folder)
            throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, NODES);
            agents.startThree();
            try (Proglog client = agents.connect("root");
                    var producer = kafka.producer("root", "transactional.id", "checkout")) {
                client.logs().create("orders");
                producer.initTransactions();
                TestPartitions.awaitWhole(client, "orders", 3);
                TestPartitions.awaitWhole(client, "kafka:groups", 3);
                NODES.forEach(agents::stop);
                agents.launch("a");
                agents.launch("b");
                assertThat(begin(producer)).isZero();
                producer.commitTransaction();
                assertThat(begin(producer)).as("after a marker without an offset").isOne();

                agents.start("c");
                NODES.forEach(node -> Background.until(() -> knowsFormatOfC(agents, node)));
                producer.commitTransaction();

                assertThat(begin(producer)).isEqualTo(3);
                producer.commitTransaction();
            }
            for (String node : NODES) {
                String records = "/logs/orders/records/";
                Background.until(() -> agents.admin(node, records + 3).statusCode() == 200);
                assertThat(List.of(0, 1, 2))
                        .map(offset -> agents.admin(node, records + offset))
                        .map(HttpResponse::statusCode)
                        .containsExactly(200, 200, 404);
            }
        }
    }

    private static boolean knowsFormatOfC(TestAgents agents, String node) {
        return agents.admin(node, "/metrics")
                .body()
                .lines()
                .anyMatch(line -> line.matches("proglog_\\w*format\\{.*\"c\".*} 9.0"));
    }

    private static long begin(KafkaProducer<String, String> producer) throws Exception {
        producer.beginTransaction();
        return producer.send(new ProducerRecord<>("orders", "pen")).get().offset();
    }
}
