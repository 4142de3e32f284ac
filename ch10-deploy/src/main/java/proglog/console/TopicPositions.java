package proglog.console;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import proglog.consensus.PositionKey;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.PositionList;
import proglog.topics.cluster.PartitionFigures;

/// The lag of the Proglog clients that have saved positions in a topic. Immutable.
///
/// @param consumers those that lag most
/// @param isPartial whether a partition could not be read
/// @param count the number of all consumers
record TopicPositions(List<Total> consumers, boolean isPartial, int count) {

    private static final String GROUP_PREFIX = "group:"; // consumer groups have a view of their own
    private static final int MAX_SHOWN = 100;

    /// @param partitions in how many partitions the consumer has a position
    /// @param lag over all partitions of the topic
    /// @param owner its principal; empty if it has none
    record Total(String name, int partitions, long lag, String owner) {}

    /// The positions in one partition.
    ///
    /// @param current their keys, but for those without an owner that a principal has replaced
    private record Saved(
            Map<PositionKey, Long> offsets, List<PositionKey> current, LongUnaryOperator lags) {

        Optional<Long> position(PositionKey key) {
            return key.offsetIn(offsets);
        }

        long lag(PositionKey key) {
            return lags.applyAsLong(position(key).orElse(PartitionFigures.NO_POSITION));
        }
    }

    static TopicPositions of(PartitionsOfTopic topic) {
        Collection<Optional<Saved>> all =
                PartitionsOfTopic.each(topic.numbers(), partition -> read(topic, partition))
                        .values();
        List<Saved> known = all.stream().flatMap(Optional::stream).toList();
        List<PositionKey> consumers =
                known.stream().flatMap(one -> one.current().stream()).distinct().sorted().toList();
        return new TopicPositions(
                consumers.stream()
                        .map(key -> total(key, known))
                        .sorted(Comparator.comparingLong(Total::lag).reversed())
                        .limit(MAX_SHOWN)
                        .toList(),
                known.size() < all.size(),
                consumers.size());
    }

    private static Total total(PositionKey key, List<Saved> partitions) {
        return new Total(
                key.name(),
                (int) partitions.stream().filter(one -> one.position(key).isPresent()).count(),
                partitions.stream().mapToLong(one -> one.lag(key)).sum(),
                key.owner());
    }

    private static Saved read(PartitionsOfTopic topic, int partition) {
        Map<PositionKey, Long> offsets = new HashMap<>();
        List<PositionKey> current = new ArrayList<>();
        for (PositionList.Entry one :
                new ConsumerOffsets(topic.channel(partition)).list().entries()) {
            PositionKey key = new PositionKey(one.name(), one.owner());
            offsets.put(key, one.offset());
            if (!one.isReplaced() && !one.name().startsWith(GROUP_PREFIX)) {
                current.add(key);
            }
        }
        return new Saved(
                offsets,
                current,
                topic.outcomes(partition).lags(topic.reader(partition).offsets()));
    }
}
