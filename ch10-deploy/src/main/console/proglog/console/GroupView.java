package proglog.console;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import proglog.OffsetRange;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.LogInfo;
import proglog.named.PartitionFigures;

/// A consumer group with its lag, as the page shows it. Immutable. A number that is not known is
/// [TopicList#UNKNOWN].
///
/// @param offsets one for each partition that is assigned or has a committed offset, sorted
record GroupView(Summary group, List<Member> members, List<Offset> offsets) {

    private static final Comparator<GroupInfo.Partition> ORDER =
            Comparator.comparing(GroupInfo.Partition::getTopic)
                    .thenComparingInt(GroupInfo.Partition::getPartition);

    /// @param lag the sum over the partitions whose lag is known
    /// @param isPartial whether the end offset of a partition is not known
    record Summary(
            String name,
            String state,
            int members,
            List<String> topics,
            int partitions,
            long lag,
            boolean isPartial) {}

    /// @param instance the `group.instance.id` of a static member; otherwise empty
    record Member(String id, String client, String host, String instance) {}

    /// @param member the ID of the member to which the partition is assigned, or empty
    record Offset(String topic, int partition, long committed, long end, long lag, String member) {}

    /// `group` with the partitions of those `topics` that are `wanted`.
    static GroupView of(GroupInfo group, TopicList topics, Predicate<String> wanted) {
        Map<GroupInfo.Partition, String> owners = new HashMap<>();
        for (GroupInfo.Member member : group.getMembersList()) {
            member.getAssignedList().forEach(partition -> owners.put(partition, member.getId()));
        }
        SortedMap<GroupInfo.Partition, Long> committed = new TreeMap<>(ORDER);
        owners.keySet().forEach(partition -> committed.put(partition, TopicList.UNKNOWN));
        group.getOffsetsList().forEach(one -> committed.put(one.getPartition(), one.getOffset()));
        committed
                .keySet()
                .removeIf(one -> !topics.has(one.getTopic()) || !wanted.test(one.getTopic()));
        List<Offset> offsets =
                committed.entrySet().stream()
                        .map(one ->
                                offset(
                                        one.getKey(),
                                        one.getValue(),
                                        owners.getOrDefault(one.getKey(), ""),
                                        topics))
                        .toList();
        List<Member> members =
                group.getMembersList().stream()
                        .map(one ->
                                new Member(
                                        one.getId(),
                                        one.getClientId(),
                                        one.getHost(),
                                        one.getInstanceId()))
                        .sorted(Comparator.comparing(Member::id))
                        .toList();
        return new GroupView(summary(group, offsets), members, offsets);
    }

    private static Offset offset(
            GroupInfo.Partition at, long committed, String member, TopicList topics) {
        Optional<LogInfo> log = topics.partition(at.getTopic(), at.getPartition());
        return new Offset(
                at.getTopic(),
                at.getPartition(),
                committed,
                log.flatMap(PartitionFigures::leadersOffsets)
                        .map(OffsetRange::next)
                        .orElse(TopicList.UNKNOWN),
                log.filter(_ -> committed >= 0)
                        .flatMap(known -> PartitionFigures.lag(committed, known))
                        .orElse(TopicList.UNKNOWN),
                member);
    }

    private static Summary summary(GroupInfo group, List<Offset> offsets) {
        return new Summary(
                group.getName(),
                group.getState(),
                group.getMembersCount(),
                offsets.stream().map(Offset::topic).distinct().toList(),
                offsets.size(),
                offsets.stream()
                        .mapToLong(Offset::lag)
                        .filter(lag -> lag >= 0)
                        .reduce(Long::sum)
                        .orElse(TopicList.UNKNOWN),
                offsets.stream().anyMatch(one -> one.end() == TopicList.UNKNOWN));
    }
}
