package proglog.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.grpc.NotPermittedException;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.FanOut;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.named.PartitionFigures;

/// The positions of Kafka's consumer groups in all logs.
final class GroupPositions {

    static final String PREFIX = "group:";

    private GroupPositions() {}

    /// Those that the client may see, by group; empty if there are none.
    ///
    /// @param omission is told about logs whose positions are left out
    static Optional<Table> of(Proglog cluster, Consumer<String> omission) {
        List<List<String>> rows = new ArrayList<>();
        for (var found :
                FanOut.CALLS.map(logs(cluster), log -> Map.entry(log, positions(cluster, log)))) {
            LogInfo log = found.getKey();
            if (log.getLeader().isEmpty()) {
                omission.accept(
                        "the groups' positions in '%s' are left out: it has no leader"
                                .formatted(log.getName()));
                continue;
            }
            found.getValue()
                    .forEach((name, position) -> {
                        if (name.startsWith(PREFIX)) {
                            long lag = PartitionFigures.lag(position, log).orElseThrow();
                            rows.add(
                                    List.of(
                                            name.substring(PREFIX.length()),
                                            log.getName(),
                                            String.valueOf(position),
                                            String.valueOf(lag)));
                        }
                    });
        }
        Table table = new Table("group", "log", "position", "lag");
        rows.stream().sorted(Comparator.comparing(List::getFirst)).forEach(table::add);
        return Optional.of(table).filter(_ -> !rows.isEmpty());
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

    private static Map<String, Long> positions(Proglog cluster, LogInfo log) {
        try {
            return log.getLeader().isEmpty()
                    ? Map.of()
                    : new ConsumerOffsets(cluster.log(log.getName()).envelopes().channel()).all();
        } catch (NotPermittedException | IllegalArgumentException _) { // or it is deleted by now
            return Map.of();
        }
    }
}
