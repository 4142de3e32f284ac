package proglog.topics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import proglog.consensus.OwnedPositions;
import proglog.consensus.PositionKey;
import proglog.consensus.ReplicatedLog;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.PartitionFigures;

/// The positions of Proglog's own consumers, for one reading of the metrics. A consumer that has a
/// position in one partition of a topic counts in all of them. Not thread-safe.
final class ConsumerPositions {

    private final Function<String, List<ReplicatedLog>> replicas;
    private final int most;
    private final Map<String, List<PositionKey>> byTopic = new HashMap<>();

    /// @param replicas returns this node's replicas of a topic
    /// @param most how many consumers of a topic are looked for in its other partitions
    ConsumerPositions(Function<String, List<ReplicatedLog>> replicas, int most) {
        this.replicas = replicas;
        this.most = most;
    }

    /// Those in `log`, which is the partition `name`, with [PartitionFigures#NO_POSITION] for the
    /// consumers of its topic that have none.
    Map<PositionKey, Long> in(String name, ReplicatedLog log) {
        Map<PositionKey, Long> positions = new HashMap<>();
        List<OwnedPositions.Entry> saved = saved(log);
        saved.stream()
                .filter(one -> !one.isReplaced())
                .forEach(one -> positions.merge(one.key(), one.offset(), Math::min));
        Set<String> ofAll =
                saved.stream()
                        .filter(one -> !one.key().hasOwner())
                        .map(one -> one.key().shortName())
                        .collect(Collectors.toSet());
        byTopic.computeIfAbsent(PartitionNames.topic(name), this::consumers).stream()
                .filter(key -> !ofAll.contains(key.shortName()))
                .forEach(key -> positions.putIfAbsent(key, PartitionFigures.NO_POSITION));
        return positions;
    }

    private List<PositionKey> consumers(String topic) {
        return replicas.apply(topic).stream()
                .flatMap(log -> saved(log).stream())
                .filter(one -> !one.isReplaced())
                .map(OwnedPositions.Entry::key)
                .distinct()
                .sorted()
                .limit(most)
                .toList();
    }

    private static List<OwnedPositions.Entry> saved(ReplicatedLog log) {
        return OwnedPositions.list(log.positions().applied());
    }
}
