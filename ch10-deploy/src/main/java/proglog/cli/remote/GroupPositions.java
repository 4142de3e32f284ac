package proglog.cli.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.cli.terminal.Table;
import proglog.grpc.NotPermittedException;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.topics.cluster.GroupLag;

/// The positions of Kafka's consumer groups in all logs.
final class GroupPositions {

    static final String PREFIX = "group:";

    private GroupPositions() {}

    /// Those that the client may see, by group; empty if there are none.
    ///
    /// @param omission is told if the groups are left out
    static Optional<Table> of(Proglog cluster, Consumer<String> omission) {
        List<LogInfo> logs = logs(cluster);
        GroupTables tables = new GroupTables(logs);
        List<List<String>> rows = new ArrayList<>();
        for (GroupInfo group : logs.isEmpty() ? List.<GroupInfo>of() : groups(cluster, omission)) {
            for (GroupLag.Row row : tables.lag(group).rows()) {
                rows.add(
                        List.of(
                                group.getName(),
                                row.figures().getName(),
                                GroupTables.text(row.position(), "-"),
                                GroupTables.text(row.lag(), "?")));
            }
        }
        Table table = new Table("group", "log", "position", "lag");
        rows.forEach(table::add);
        return Optional.of(table).filter(_ -> !rows.isEmpty());
    }

    private static List<GroupInfo> groups(Proglog cluster, Consumer<String> omission) {
        try {
            return cluster.logs().groups();
        } catch (IllegalStateException failure) { // no majority
            omission.accept("consumer groups are left out: " + failure.getMessage());
            return List.of();
        }
    }

    private static List<LogInfo> logs(Proglog cluster) {
        try {
            ListLogsResponse all = cluster.logs().list();
            boolean mayHaveGroups =
                    all.getHidden() > 0
                            || all.getLogsList().stream()
                                    .anyMatch(log -> log.getName().equals("kafka:groups"));
            return mayHaveGroups ? all.getLogsList() : List.of();
        } catch (IllegalStateException
                | NotPermittedException _) { // a server of an earlier version
            return List.of();
        }
    }
}
