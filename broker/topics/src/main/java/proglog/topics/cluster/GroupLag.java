package proglog.topics.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import proglog.OffsetRange;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.PartitionNames;

/// The lag of a consumer group. The commands, the console and the metrics all take it from here.
/// Immutable. Internal: it is public for those, not for programs.
///
/// A group reads a topic if it has an offset there, or a member that is subscribed or assigned to
/// it. Every partition of that topic counts, and one without a committed offset counts from its
/// first record: nothing shows that the group has read any of them.
///
/// @param rows one for each of those partitions, sorted
public record GroupLag(List<Row> rows) {

    /// The group in one partition.
    ///
    /// @param figures the partition with its leader and offsets
    /// @param position the committed offset, if there is one
    /// @param member the id of the member to which the partition is assigned, if any
    public record Row(LogInfo figures, Optional<Long> position, Optional<String> member) {

        /// The partition's topic.
        public String topic() {
            return PartitionNames.topic(figures.getName());
        }

        /// Its index in that topic.
        public int partition() {
            return PartitionNames.index(figures.getName());
        }

        /// Its end offset; empty while it has no leader.
        public Optional<Long> end() {
            return PartitionFigures.leadersOffsets(figures).map(OffsetRange::next);
        }

        /// The group's lag there; empty while it has no leader.
        public Optional<Long> lag() {
            return PartitionFigures.lag(position.orElse(PartitionFigures.NO_POSITION), figures);
        }
    }

    /// The lag of `group`.
    ///
    /// @param partitions returns those partitions of a topic that count, in order
    public static GroupLag of(GroupInfo group, Function<String, List<LogInfo>> partitions) {
        SortedSet<String> topics = new TreeSet<>(group.getSubscribedList());
        Map<String, Long> positions = new HashMap<>();
        Map<String, String> members = new HashMap<>();
        for (GroupInfo.Offset offset : group.getOffsetsList()) {
            topics.add(offset.getPartition().getTopic());
            positions.put(offset.getPartition().getLog(), offset.getOffset());
        }
        for (GroupInfo.Member member : group.getMembersList()) {
            for (GroupInfo.Partition assigned : member.getAssignedList()) {
                topics.add(assigned.getTopic());
                members.put(assigned.getLog(), member.getId());
            }
        }
        return new GroupLag(
                topics.stream()
                        .flatMap(topic -> partitions.apply(topic).stream())
                        .map(partition ->
                                new Row(
                                        partition,
                                        Optional.ofNullable(positions.get(partition.getName())),
                                        Optional.ofNullable(members.get(partition.getName()))))
                        .toList());
    }

    /// The topics of the rows, sorted.
    public List<String> topics() {
        return rows.stream().map(Row::topic).distinct().toList();
    }

    /// The sum of the lags that are known; empty if none is.
    public Optional<Long> total() {
        return rows.stream().flatMap(row -> row.lag().stream()).reduce(Long::sum);
    }

    /// Whether the [#total] lacks a partition that has no leader.
    public boolean isPartial() {
        return rows.stream().anyMatch(row -> row.lag().isEmpty());
    }
}
