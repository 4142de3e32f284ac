package proglog.kafka.groups;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.catalogue.History;
import proglog.topics.v1.PartitionEntry;

/// What groups need to know of all topics. A change of replicas or settings gives an equal one.
/// Immutable.
///
/// @param keys of all partitions, by their ids
/// @param logEpochs of the partitions that were ever recovered
record TopicLayout(
        Map<String, Topic> byName,
        Map<Uuid, String> names,
        Map<Long, PartitionKey> keys,
        Map<PartitionKey, Integer> logEpochs) {

    static final TopicLayout NONE = of(Map.of());

    record Topic(Uuid id, int partitions) {}

    /// @param topics the partitions of each topic, by its name
    static TopicLayout of(Map<String, List<PartitionEntry>> topics) {
        var view =
                new TopicLayout(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashMap<>());
        topics.forEach((name, partitions) -> {
            Uuid id = TopicIds.of(partitions);
            view.byName.put(name, new Topic(id, partitions.size()));
            view.names.put(id, name);
            for (int index = 0; index < partitions.size(); index++) {
                PartitionKey key = new PartitionKey(id, index);
                view.keys.put(partitions.get(index).getId(), key);
                int epoch = History.of(partitions.get(index)).epoch();
                if (epoch > 0) {
                    view.logEpochs.put(key, epoch);
                }
            }
        });
        return view;
    }

    int logEpoch(PartitionKey partition) {
        return logEpochs.getOrDefault(partition, 0);
    }
}
