package proglog.console;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import proglog.logs.v1.GroupInfo;
import proglog.topics.cluster.GroupLag;

/// A consumer group with its lag, as the page shows it. Immutable. A number that is absent or not
/// known is [TopicList#UNKNOWN].
///
/// @param offsets one for each partition of the topics that the group reads, sorted
record GroupView(Summary group, List<Member> members, List<Offset> offsets) {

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
        GroupLag lag =
                GroupLag.of(
                        group,
                        topic ->
                                wanted.test(topic)
                                        ? topics.partitions().getOrDefault(topic, List.of())
                                        : List.of());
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
        return new GroupView(
                summary(group, lag), members, lag.rows().stream().map(GroupView::offset).toList());
    }

    private static Offset offset(GroupLag.Row row) {
        return new Offset(
                row.topic(),
                row.partition(),
                row.position().orElse(TopicList.UNKNOWN),
                row.end().orElse(TopicList.UNKNOWN),
                row.lag().orElse(TopicList.UNKNOWN),
                row.member().orElse(""));
    }

    private static Summary summary(GroupInfo group, GroupLag lag) {
        return new Summary(
                group.getName(),
                group.getState(),
                group.getMembersCount(),
                lag.topics(),
                lag.rows().size(),
                lag.total().orElse(TopicList.UNKNOWN),
                lag.isPartial());
    }
}
