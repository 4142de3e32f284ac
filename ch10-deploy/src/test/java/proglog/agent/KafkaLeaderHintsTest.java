package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;

/// The hints of KIP-951, which only a node that does not lead gives to a producer.
@Tag("cluster")
@Tag("seconds")
final class KafkaLeaderHintsTest {

    @Test
    void aFollowerNamesTheLeaderAsMetadataDoes(@TempDir Path folder) throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a", "b", "c"));
            agents.startThree();
            try (Admin admin = kafka.admin("root");
                    RawKafka follower = kafka.raw("b", Optional.of("root"))) {
                Background.until(() -> metadata(follower).brokers().size() == 3);
                List<Integer> replicas =
                        Stream.of("a", "b", "c")
                                .flatMap(node ->
                                        metadata(follower).brokers().stream()
                                                .filter(one -> one.port() == kafka.port(node)))
                                .map(MetadataResponseData.MetadataResponseBroker::nodeId)
                                .toList();
                var topic = new NewTopic("orders", Map.of(0, replicas));
                Uuid id = admin.createTopics(List.of(topic)).topicId("orders").get();
                Background.until(() ->
                        metadata(follower).topics().find("orders").partitions().stream()
                                .anyMatch(one ->
                                        one.leaderId() == replicas.getFirst()
                                                && one.isrNodes().size() == 3));
                var told = metadata(follower).topics().find("orders").partitions().getFirst();

                var produced = (ProduceResponseData) follower.call(produce(id), 13).data();
                var fetched = (FetchResponseData) follower.call(fetch(id), 18).data();

                var expected =
                        tuple(
                                Errors.NOT_LEADER_OR_FOLLOWER.code(),
                                told.leaderId(),
                                told.leaderEpoch());
                assertThat(produced.responses().iterator().next().partitionResponses())
                        .map(
                                one -> one.errorCode(),
                                one -> one.currentLeader().leaderId(),
                                one -> one.currentLeader().leaderEpoch())
                        .containsExactly(expected);
                assertThat(fetched.responses().getFirst().partitions())
                        .map(
                                one -> one.errorCode(),
                                one -> one.currentLeader().leaderId(),
                                one -> one.currentLeader().leaderEpoch())
                        .containsExactly(expected);
                assertThat(produced.nodeEndpoints().find(told.leaderId()).port())
                        .isEqualTo(fetched.nodeEndpoints().find(told.leaderId()).port())
                        .isEqualTo(kafka.port("a"));
            }
        }
    }

    private static MetadataResponseData metadata(RawKafka raw) {
        try {
            var request = new MetadataRequest.Builder(List.of("orders"), false).build().data();
            return (MetadataResponseData) raw.call(request, 12).data();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static ProduceRequestData produce(Uuid topic) {
        var sent = new PartitionProduceData().setRecords(RawKafka.batch(1, 0, 1));
        var request = new ProduceRequestData().setAcks((short) -1);
        request.topicData()
                .add(new TopicProduceData().setTopicId(topic).setPartitionData(List.of(sent)));
        return request;
    }

    private static FetchRequestData fetch(Uuid topic) {
        var asked = new FetchTopic().setTopicId(topic).setPartitions(List.of(new FetchPartition()));
        return new FetchRequestData().setTopics(List.of(asked));
    }
}
