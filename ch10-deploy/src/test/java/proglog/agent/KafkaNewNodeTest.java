package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;

/// Kafka's controller knows a broker before any client does, and so must each node that changes
/// topics.
@Tag("cluster")
@Tag("seconds")
final class KafkaNewNodeTest {

    @Test
    void aNodeCountsForTheReplicationFactorOnceItHasJoined(@TempDir Path folder) throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a", "b", "c"));
            agents.start("a");
            try (RawKafka first = kafka.raw("a", Optional.of("root"))) {
                assertThat(create(first, "one", 1)).matches(ApiError::isSuccess);

                join(agents, "b");
                assertThat(create(first, "two", 2)).matches(ApiError::isSuccess);

                join(agents, "c");
                assertThat(create(first, "three", 3)).matches(ApiError::isSuccess);
                ApiError tooMany = create(first, "four", 4);
                assertThat(tooMany.error()).isEqualTo(Errors.INVALID_REPLICATION_FACTOR);
                assertThat(tooMany.message()).startsWith("the cluster has 3 nodes");
            }
        }
    }

    private static void join(TestAgents agents, String name) throws Exception {
        agents.launch(name);
        var consensus = agents.agent("a").log().consensus();
        Background.until(() ->
                consensus.nodes().stream()
                        .anyMatch(node -> node.name().equals(name) && consensus.hasVote(node)));
    }

    private static ApiError create(RawKafka node, String name, int replicationFactor)
            throws Exception {
        var request = new CreateTopicsRequestData().setTimeoutMs(30_000);
        request.topics()
                .add(
                        new CreatableTopic()
                                .setName(name)
                                .setNumPartitions(1)
                                .setReplicationFactor((short) replicationFactor));
        var response = (CreateTopicsResponseData) node.call(request, 7).data();
        var topic = response.topics().find(name);
        return new ApiError(topic.errorCode(), topic.errorMessage());
    }
}
