package proglog.kafka.groups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import proglog.topics.v1.PartitionEntry;

/// Builds the requests of the group billing in the consumer protocol, and topics for them.
final class Heartbeats {

    static final String GROUP = "billing";
    static final int REBALANCE_MILLIS = 20_000;

    private Heartbeats() {}

    static ConsumerGroupHeartbeatRequestData join(String member, String... topics) {
        return plain(member, Heartbeat.JOINS)
                .setRebalanceTimeoutMs(REBALANCE_MILLIS)
                .setSubscribedTopicNames(List.of(topics))
                .setTopicPartitions(List.of());
    }

    static ConsumerGroupHeartbeatRequestData plain(String member, int epoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId(member)
                .setMemberEpoch(epoch);
    }

    static ConsumerGroupHeartbeatRequestData owning(
            String member, int epoch, Collection<PartitionKey> owned) {
        List<TopicPartitions> topics = new ArrayList<>();
        PartitionKey.byTopic(owned)
                .forEach((id, indexes) ->
                        topics.add(new TopicPartitions().setTopicId(id).setPartitions(indexes)));
        return plain(member, epoch).setTopicPartitions(topics);
    }

    static Heartbeat of(ConsumerGroupHeartbeatRequestData asked) {
        return new Heartbeat(asked, "client", "/host", Map.of());
    }

    /// The partitions in `response`, which must have an assignment.
    static Set<PartitionKey> assigned(ConsumerGroupHeartbeatResponseData response) {
        return response.assignment().topicPartitions().stream()
                .flatMap(topic ->
                        topic.partitions().stream()
                                .map(index -> new PartitionKey(topic.topicId(), index)))
                .collect(Collectors.toSet());
    }

    /// Topics with these numbers of partitions.
    static TopicLayout topics(Map<String, Integer> counts) {
        Map<String, List<PartitionEntry>> all = new HashMap<>();
        counts.forEach((name, count) -> all.put(name, partitions(name, count)));
        return TopicLayout.of(all);
    }

    static List<PartitionEntry> partitions(String topic, int count) {
        return IntStream.range(0, count)
                .mapToObj(index ->
                        PartitionEntry.newBuilder()
                                .setName(index == 0 ? topic : topic + ":" + index)
                                .setId(1000L * topic.hashCode() + index)
                                .build())
                .toList();
    }
}
