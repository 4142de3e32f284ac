package proglog.kafka.groups;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import proglog.topics.v1.Ownership;

/// A partition as the consumer protocol names it. The key stays valid after its topic was deleted.
record PartitionKey(Uuid topic, int index) {

    static PartitionKey of(Ownership owned) {
        return new PartitionKey(
                new Uuid(owned.getTopicIdHigh(), owned.getTopicIdLow()), owned.getIndex());
    }

    /// The sorted indexes of `partitions`, by topic.
    static Map<Uuid, List<Integer>> byTopic(Collection<PartitionKey> partitions) {
        Map<Uuid, List<Integer>> byTopic =
                partitions.stream()
                        .collect(
                                Collectors.groupingBy(
                                        PartitionKey::topic,
                                        TreeMap::new,
                                        Collectors.mapping(
                                                PartitionKey::index, Collectors.toList())));
        byTopic.replaceAll((_, indexes) -> indexes.stream().sorted().toList());
        return byTopic;
    }

    /// Records that a member gets the partition in the member epoch `epoch`.
    Ownership owned(int epoch, int logEpoch) {
        return Ownership.newBuilder()
                .setTopicIdHigh(topic.getMostSignificantBits())
                .setTopicIdLow(topic.getLeastSignificantBits())
                .setIndex(index)
                .setEpoch(epoch)
                .setLogEpoch(logEpoch)
                .build();
    }
}
