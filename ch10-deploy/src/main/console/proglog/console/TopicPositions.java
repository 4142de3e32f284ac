package proglog.console;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import proglog.cluster.v1.StoredPosition;
import proglog.consensus.PositionKey;
import proglog.loadbalance.ConsumerOffsets;

/// The lag of the Proglog clients that have saved positions in a topic. Immutable.
///
/// @param consumers those that lag most
/// @param isPartial whether a partition could not be read
/// @param count the number of all consumers
record TopicPositions(List<Total> consumers, boolean isPartial, int count) {

    private static final String GROUP_PREFIX = "group:"; // consumer groups have a view of their own
    private static final int MAX_SHOWN = 100;

    /// @param partitions in how many partitions the consumer has a position
    /// @param owner its principal; empty if it has none
    record Total(String name, int partitions, long lag, String owner) {
        Total plus(Total other) {
            return new Total(name, partitions + other.partitions, lag + other.lag, owner);
        }
    }

    static TopicPositions of(TopicLogs topic) {
        Collection<Optional<List<Total>>> all =
                TopicLogs.each(topic.numbers(), partition -> read(topic, partition)).values();
        Map<PositionKey, Total> totals = new TreeMap<>();
        all.stream()
                .flatMap(Optional::stream)
                .flatMap(List::stream)
                .forEach(one ->
                        totals.merge(new PositionKey(one.name(), one.owner()), one, Total::plus));
        return new TopicPositions(
                totals.values().stream()
                        .sorted(Comparator.comparingLong(Total::lag).reversed())
                        .limit(MAX_SHOWN)
                        .toList(),
                all.contains(Optional.empty()),
                totals.size());
    }

    private static List<Total> read(TopicLogs topic, int partition) {
        List<StoredPosition> saved =
                new ConsumerOffsets(topic.channel(partition)).list().getPositionsList();
        LongUnaryOperator lags = topic.outcomes(partition).lags(topic.reader(partition).offsets());
        return saved.stream()
                .filter(one -> !one.getIsReplaced() && !one.getName().startsWith(GROUP_PREFIX))
                .map(one ->
                        new Total(
                                one.getName(),
                                1,
                                lags.applyAsLong(one.getOffset()),
                                one.getOwner()))
                .toList();
    }
}
