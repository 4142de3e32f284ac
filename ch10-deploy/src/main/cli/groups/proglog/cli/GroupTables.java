package proglog.cli;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.LogInfo;
import proglog.named.PartitionFigures;

/// Shows Kafka's consumer groups with their lag in some logs. A dash stands for what is absent, and
/// a question mark for what is unknown because a partition has no leader. Immutable.
final class GroupTables {

    private final Map<String, LogInfo> logs = new HashMap<>();

    GroupTables(List<LogInfo> shown) {
        shown.forEach(log -> logs.put(log.getName(), log));
    }

    /// The committed offsets of `group`, by log.
    static Map<String, Long> committed(GroupInfo group) {
        return group.getOffsetsList().stream()
                .collect(
                        Collectors.toMap(
                                one -> one.getPartition().getLog(), GroupInfo.Offset::getOffset));
    }

    /// Whether `group` has an offset or an assignment in one of the logs.
    boolean isReadBy(GroupInfo group) {
        return !partitions(group).isEmpty();
    }

    Table summary(List<GroupInfo> groups) {
        Table table = new Table("group", "state", "members", "lag", "topics");
        for (GroupInfo group : groups) {
            List<GroupInfo.Partition> read = partitions(group);
            String topics =
                    read.stream()
                            .map(GroupInfo.Partition::getTopic)
                            .distinct()
                            .collect(Collectors.joining(","));
            table.add(
                    List.of(
                            group.getName(),
                            group.getState(),
                            String.valueOf(group.getMembersCount()),
                            lag(read, committed(group)),
                            orDash(topics)));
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
        Map<String, Long> committed = committed(group);
        Map<String, String> owners = new HashMap<>();
        for (GroupInfo.Member member : group.getMembersList()) {
            member.getAssignedList().forEach(one -> owners.put(one.getLog(), member.getId()));
        }
        Table table = new Table("topic", "partition", "position", "next", "lag", "member");
        for (GroupInfo.Partition one : partitions(group)) {
            table.add(
                    List.of(
                            one.getTopic(),
                            String.valueOf(one.getPartition()),
                            Objects.toString(committed.get(one.getLog()), "-"),
                            log(one).flatMap(PartitionFigures::leadersOffsets)
                                    .map(there -> String.valueOf(there.next()))
                                    .orElse("?"),
                            lag(List.of(one), committed),
                            owners.getOrDefault(one.getLog(), "-")));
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

    private List<GroupInfo.Partition> partitions(GroupInfo group) {
        return Stream.concat(
                        group.getOffsetsList().stream().map(GroupInfo.Offset::getPartition),
                        group.getMembersList().stream()
                                .flatMap(member -> member.getAssignedList().stream()))
                .filter(one -> logs.containsKey(one.getLog()))
                .distinct()
                .sorted(
                        Comparator.comparing(GroupInfo.Partition::getTopic)
                                .thenComparingInt(GroupInfo.Partition::getPartition))
                .toList();
    }

    private Optional<LogInfo> log(GroupInfo.Partition partition) {
        return Optional.ofNullable(logs.get(partition.getLog()));
    }

    private String lag(List<GroupInfo.Partition> partitions, Map<String, Long> committed) {
        List<Optional<Long>> lags = new ArrayList<>();
        for (GroupInfo.Partition partition : partitions) {
            Long position = committed.get(partition.getLog());
            if (position != null) {
                lags.add(log(partition).flatMap(log -> PartitionFigures.lag(position, log)));
            }
        }
        if (lags.contains(Optional.<Long>empty())) {
            return "?";
        }
        return lags.stream()
                .flatMap(Optional::stream)
                .reduce(Long::sum)
                .map(Object::toString)
                .orElse("-");
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
