package proglog.cli.local;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import proglog.cli.terminal.Table;
import proglog.topics.cluster.PartitionFigures;

/// The partitions of a local cluster, as the metrics of its nodes show them. Immutable.
///
/// @param nodes the metrics of the nodes that respond, by name
record PartitionStatus(Map<String, NodeMetrics> nodes) {

    // With many partitions, the metrics sum up those that are idle and sound under this name.
    private static final String IDLE = "(idle)";
    private static final int MAX_ROWS = 50;

    /// What the node `name` says about a log that it leads.
    private record Leader(String name, Map<String, Long> values) {

        String value(String series) {
            return Objects.toString(values.get("proglog_logs_" + series), "-");
        }
    }

    // A log that was deleted may be left in a counter of corruption.
    List<String> logs() {
        return nodes.values().stream()
                .flatMap(node -> node.logs().entrySet().stream())
                .filter(log -> log.getValue().containsKey("proglog_logs_has_leader"))
                .filter(log -> !mayBeIdle(log.getKey(), log.getValue()))
                .map(Map.Entry::getKey)
                .distinct()
                .toList();
    }

    // A follower may show a partition that its leader finds idle.
    private boolean mayBeIdle(String log, Map<String, Long> values) {
        return values.getOrDefault("proglog_logs_has_leader", 0L) == 1
                && nodes.values().stream().anyMatch(node -> node.logs().containsKey(IDLE))
                && leader(log).isEmpty();
    }

    /// How many partitions are idle and sound, and therefore not among the [#logs].
    long idle() {
        return nodes.values().stream()
                .mapToLong(node ->
                        node.logs()
                                .getOrDefault(IDLE, Map.of())
                                .getOrDefault("proglog_logs_leading", 0L))
                .sum();
    }

    boolean allHaveLeaders() {
        return logs().stream().allMatch(log -> leader(log).isPresent());
    }

    private Optional<Leader> leader(String log) {
        return nodes.entrySet().stream()
                .map(node ->
                        new Leader(
                                node.getKey(), node.getValue().logs().getOrDefault(log, Map.of())))
                .filter(node -> node.value("leading").equals("1"))
                .findAny();
    }

    /// How many partitions have no row in the [#table], besides the [#idle] ones.
    int omitted() {
        return Math.max(0, logs().size() - MAX_ROWS);
    }

    private List<String> worst() {
        return logs().stream()
                .sorted(PartitionFigures.ORDER)
                .sorted(Comparator.comparingLong(this::missingReplicas).reversed())
                .limit(MAX_ROWS)
                .sorted(PartitionFigures.ORDER)
                .toList();
    }

    private long missingReplicas(String log) {
        return leader(log)
                .map(leader -> leader.values().getOrDefault("proglog_logs_copies_missing", 0L))
                .orElse(Long.MAX_VALUE);
    }

    /// A row for each log. Of many logs it has a screenful, first those that lack a leader or
    /// replicas.
    Table table() {
        Table table = new Table("log", "leader", "term", "offsets", "lag", "replicas missing");
        for (String log : worst()) {
            table.add(
                    leader(log)
                            .map(leader ->
                                    List.of(
                                            log,
                                            leader.name(),
                                            leader.value("term"),
                                            "[%s, %s)"
                                                    .formatted(
                                                            leader.value("offset_first"),
                                                            leader.value("offset_next")),
                                            leader.value("lag"),
                                            leader.value("copies_missing")))
                            .orElse(List.of(log, "none", "-", "-", "-", "-")));
        }
        return table;
    }
}
