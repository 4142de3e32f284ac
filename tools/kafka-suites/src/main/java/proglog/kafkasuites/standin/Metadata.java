package proglog.kafkasuites.standin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.MetadataCache;

/// What one node says about topics and brokers. Each call sends it a Metadata request.
record Metadata(Cluster cluster, Node node) {

    /// The view of any node that runs.
    static Metadata of(Cluster cluster) {
        return new Metadata(cluster, cluster.running().getFirst());
    }

    /// Waits until the running nodes list the same topics with the same leaders, as Kafka's tests
    /// wait until all brokers have applied the controller's log. While a node is down, a partition
    /// may lack a leader.
    static void awaitAgreement(Cluster cluster) {
        boolean areAllUp = cluster.running().size() == cluster.nodes().size();
        Cluster.await(
                "the nodes do not agree on the leaders of the partitions",
                () -> {
                    List<Map<TopicPartition, Integer>> views =
                            cluster.running().stream()
                                    .map(node -> new Metadata(cluster, node).leaders())
                                    .distinct()
                                    .toList();
                    return views.size() == 1 && !(areAllUp && views.getFirst().containsValue(-1));
                });
    }

    MetadataCache asCache() {
        return StandIn.of(
                MetadataCache.class,
                (method, arguments) ->
                        switch (method) {
                            case "numPartitions" -> partitionCount((String) arguments[0]);
                            case "getLeaderAndIsr" ->
                                    partition((String) arguments[0], (int) arguments[1])
                                            .map(Metadata::leaderAndIsr);
                            case "getPartitionLeaderEndpoint" ->
                                    partition((String) arguments[0], (int) arguments[1])
                                            .flatMap(one -> broker(one.leaderId()));
                            case "getTopicId" ->
                                    topicIds().getOrDefault((String) arguments[0], Uuid.ZERO_UUID);
                            case "hasAliveBroker" -> broker((int) arguments[0]).isPresent();
                            default -> throw new NeedsInternals("MetadataCache." + method);
                        });
    }

    Map<String, Uuid> topicIds() {
        return topics().collect(
                        Collectors.toMap(
                                MetadataResponseTopic::name, MetadataResponseTopic::topicId));
    }

    Optional<Integer> partitionCount(String name) {
        return topic(name).map(topic -> topic.partitions().size());
    }

    /// The leader of each partition, or -1.
    Map<TopicPartition, Integer> leaders() {
        return topics().flatMap(topic ->
                        topic.partitions().stream()
                                .map(one ->
                                        Map.entry(
                                                new TopicPartition(
                                                        topic.name(), one.partitionIndex()),
                                                one.leaderId())))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private Optional<org.apache.kafka.common.Node> broker(int id) {
        return Optional.ofNullable(response().brokersById().get(id));
    }

    private Optional<MetadataResponsePartition> partition(String topic, int index) {
        return topic(topic).stream()
                .flatMap(one -> one.partitions().stream())
                .filter(one -> one.partitionIndex() == index)
                .findAny();
    }

    private Optional<MetadataResponseTopic> topic(String name) {
        return topics().filter(topic -> topic.name().equals(name)).findAny();
    }

    private Stream<MetadataResponseTopic> topics() {
        return response().data().topics().stream();
    }

    // Some tests also read the cache of a broker that they have stopped.
    private MetadataResponse response() {
        return cluster.clients().metadata(node.isRunning() ? node : cluster.running().getFirst());
    }

    private static LeaderAndIsr leaderAndIsr(MetadataResponsePartition partition) {
        return new LeaderAndIsr(
                partition.leaderId(),
                partition.leaderEpoch(),
                partition.isrNodes(),
                LeaderRecoveryState.RECOVERED,
                LeaderAndIsr.INITIAL_PARTITION_EPOCH);
    }
}
