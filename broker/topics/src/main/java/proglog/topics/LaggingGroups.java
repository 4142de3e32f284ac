package proglog.topics;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.GroupLag;
import proglog.topics.cluster.PartitionFigures;
import proglog.topics.groups.GroupDescriptions;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.v1.LiveGroup;
import proglog.topics.v1.PartitionEntry;

/// Keeps the groups that lag most in each partition, for one reading of the metrics. Abandoned
/// groups stay and lag most, so they get only the places that the others leave. Not thread-safe.
final class LaggingGroups {

    private static final Duration ABANDONED = Duration.ofDays(7);
    private static final Comparator<Entry> ORDER =
            Comparator.comparing(Entry::isAbandoned)
                    .thenComparingLong(Entry::position)
                    .thenComparing(Entry::group);

    /// A group in one partition.
    record Entry(String group, boolean isAbandoned, GroupLag.Row row) {

        long position() {
            return row.position().orElse(PartitionFigures.NO_POSITION);
        }
    }

    private final Map<String, PartitionEntry> partitions;
    private final Function<PartitionEntry, LogInfo> figures;
    private final int most;
    private final GroupDescriptions descriptions;
    private final Instant abandonedBefore = Instant.now().minus(ABANDONED);
    private final Map<String, List<LogInfo>> byTopic = new HashMap<>();
    private final Map<String, NavigableSet<Entry>> byPartition = new HashMap<>();

    /// @param figures returns the name, the leader and the offsets of one of the `partitions`
    LaggingGroups(
            Map<String, PartitionEntry> partitions,
            Function<PartitionEntry, LogInfo> figures,
            int most) {
        this.partitions = partitions;
        this.figures = figures;
        this.most = most;
        descriptions = new GroupDescriptions(List.copyOf(partitions.values()));
    }

    void add(LiveGroup live) {
        GroupInfo group = descriptions.of(live);
        boolean isAbandoned =
                group.getMembersCount() == 0
                        && OffsetsRetention.lastUse(live.getGroup()).isBefore(abandonedBefore);
        for (GroupLag.Row row : GroupLag.of(group, this::figures).rows()) {
            NavigableSet<Entry> kept =
                    byPartition.computeIfAbsent(row.figures().getName(), _ -> new TreeSet<>(ORDER));
            kept.add(new Entry(group.getName(), isAbandoned, row));
            if (kept.size() > most) {
                kept.removeLast();
            }
        }
    }

    private List<LogInfo> figures(String topic) {
        return byTopic.computeIfAbsent(
                topic,
                _ -> PartitionNames.partitions(topic, partitions).stream().map(figures).toList());
    }

    /// Those in the partition `name`.
    NavigableSet<Entry> in(String name) {
        return byPartition.getOrDefault(name, Collections.emptyNavigableSet());
    }
}
