package proglog.cli.remote;

import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import proglog.cli.terminal.Table;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.GroupLag;
import proglog.topics.cluster.PartitionFigures;

/// Shows Kafka's consumer groups with their lag in some logs. A dash stands for what is absent, and
/// a question mark for what is unknown because a partition has no leader. Immutable.
final class GroupTables {

    private final Map<String, List<LogInfo>> byTopic;

    GroupTables(List<LogInfo> shown) {
        byTopic =
                shown.stream()
                        .sorted(Comparator.comparing(LogInfo::getName, PartitionFigures.ORDER))
                        .collect(Collectors.groupingBy(log -> PartitionNames.topic(log.getName())));
    }

    GroupLag lag(GroupInfo group) {
        return GroupLag.of(group, topic -> byTopic.getOrDefault(topic, List.of()));
    }

    /// The committed offsets of `group`, by log.
    static Map<String, Long> committed(GroupInfo group) {
        return group.getOffsetsList().stream()
                .collect(
                        Collectors.toMap(
                                one -> one.getPartition().getLog(), GroupInfo.Offset::getOffset));
    }

    /// Whether `group` reads the topic of one of the logs.
    boolean isReadBy(GroupInfo group) {
        return !lag(group).rows().isEmpty();
    }

    Table summary(List<GroupInfo> groups) {
        Table table = new Table("group", "state", "members", "lag", "topics");
        for (GroupInfo group : groups) {
            GroupLag lag = lag(group);
            table.add(
                    List.of(
                            group.getName(),
                            group.getState(),
                            String.valueOf(group.getMembersCount()),
                            lag.isPartial() ? "?" : text(lag.total(), "-"),
                            orDash(String.join(",", lag.topics()))));
        }
        return table;
    }

    void describe(GroupInfo group, PrintWriter out) {
        summary(List.of(group)).print(out);
        if (isReadBy(group)) {
            out.println();
            offsets(group).print(out);
        }
        if (group.getMembersCount() > 0) {
            out.println();
            members(group).print(out);
        }
    }

    private Table offsets(GroupInfo group) {
        Table table = new Table("topic", "partition", "position", "next", "lag", "member");
        for (GroupLag.Row row : lag(group).rows()) {
            table.add(
                    List.of(
                            row.topic(),
                            String.valueOf(row.partition()),
                            text(row.position(), "-"),
                            text(row.end(), "?"),
                            text(row.lag(), "?"),
                            row.member().orElse("-")));
        }
        return table;
    }

    private static Table members(GroupInfo group) {
        Table table = new Table("member", "client", "instance", "host", "partitions");
        for (GroupInfo.Member member : group.getMembersList()) {
            table.add(
                    List.of(
                            member.getId(),
                            orDash(member.getClientId()),
                            orDash(member.getInstanceId()),
                            member.getHost(),
                            String.valueOf(member.getAssignedCount())));
        }
        return table;
    }

    static String text(Optional<Long> number, String absent) {
        return number.map(String::valueOf).orElse(absent);
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
