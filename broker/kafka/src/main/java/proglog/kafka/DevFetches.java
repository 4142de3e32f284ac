package proglog.kafka;

import io.netty.channel.Channel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.MetadataCache;

/// The partitions from which the connected clients of `proglog dev` have fetched. A consumer that
/// fetches has found its position, so it will see each record that a test sends afterwards.
/// Thread-safe.
final class DevFetches {

    private static final int MOST_OF_A_CONNECTION = 10_000;

    private final MetadataCache metadata;
    private final Map<Channel, Set<Fetched>> byConnection = new ConcurrentHashMap<>();

    // A request has either the topic's name or its id.
    private record Fetched(String clientId, String topic, Uuid topicId, int partition) {}

    DevFetches(MetadataCache metadata) {
        this.metadata = metadata;
    }

    /// Call this on the thread of `connection`.
    void note(Channel connection, String clientId, FetchRequestData request) {
        Set<Fetched> all = byConnection.get(connection);
        if (all == null) {
            all = ConcurrentHashMap.newKeySet();
            byConnection.put(connection, all);
            var _ = connection.closeFuture().addListener(_ -> byConnection.remove(connection));
        }
        for (FetchRequestData.FetchTopic topic : request.topics()) {
            for (FetchRequestData.FetchPartition one : topic.partitions()) {
                if (all.size() < MOST_OF_A_CONNECTION) {
                    all.add(new Fetched(clientId, topic.topic(), topic.topicId(), one.partition()));
                }
            }
        }
    }

    long count(String clientId, String topic, int partition) {
        Uuid id =
                metadata.partition(topic, 0).map(List::of).map(TopicIds::of).orElse(Uuid.ONE_UUID);
        Fetched byName = new Fetched(clientId, topic, Uuid.ZERO_UUID, partition);
        Fetched byId = new Fetched(clientId, "", id, partition);
        return byConnection.values().stream()
                .filter(all -> all.contains(byName) || all.contains(byId))
                .count();
    }
}
