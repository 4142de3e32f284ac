package proglog.topics.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import proglog.topics.v1.NodeReport;

/// Finds the nodes whose [CommonConfig] differs from the cluster's. A node that reports no value
/// under some name, as one of an earlier version, takes no part in that comparison. Immutable.
///
/// The cluster's value is the one that most nodes with replicas have, so that new nodes cannot
/// outvote the nodes that serve the clients. After that, most nodes decide, and then the oldest.
///
/// @param reports of the nodes that are up, by name
public record Differences(NavigableMap<String, NodeReport> reports) {

    /// What differs on `node`: a sentence for each name of a file or setting.
    public SortedMap<String, String> of(String node) {
        SortedMap<String, String> found = new TreeMap<>();
        reports.getOrDefault(node, NodeReport.getDefaultInstance())
                .getCommonConfigMap()
                .forEach((name, own) -> {
                    Map.Entry<String, List<String>> usual = prevailing(name);
                    if (!usual.getKey().equals(own)) {
                        found.put(
                                name, sentence(name, node, own, usual.getValue(), usual.getKey()));
                    }
                });
        return found;
    }

    // The cluster's value for `name`, and the nodes that have it.
    private Map.Entry<String, List<String>> prevailing(String name) {
        Map<String, List<String>> byValue = new TreeMap<>();
        reports.forEach((node, report) ->
                Optional.ofNullable(report.getCommonConfigMap().get(name))
                        .ifPresent(value ->
                                byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(node)));
        Comparator<List<String>> weight =
                Comparator.comparingLong(this::withReplicas)
                        .thenComparingInt(List::size)
                        .thenComparingLong(nodes -> -firstStart(nodes))
                        .thenComparing(List::getFirst, Comparator.reverseOrder());
        return byValue.entrySet().stream().max(Map.Entry.comparingByValue(weight)).orElseThrow();
    }

    private long withReplicas(List<String> nodes) {
        return nodes.stream().map(reports::get).filter(one -> one.getReplicasCount() > 0).count();
    }

    private long firstStart(List<String> nodes) {
        return nodes.stream()
                .map(reports::get)
                .mapToLong(NodeReport::getFirstStartMillis)
                .min()
                .orElseThrow();
    }

    private static String sentence(
            String name, String node, String own, List<String> others, String usual) {
        String names = String.join(", ", others);
        if (!CommonConfig.isFile(name)) {
            return "%s is %s on %s, but %s on %s; restart the nodes that have the wrong value with the right one"
                    .formatted(name, own, node, usual, names);
        }
        String fact;
        if (own.isEmpty()) {
            fact = "the %s is missing on %s, but present on %s";
        } else if (usual.isEmpty()) {
            fact = "the %s is present on %s, but missing on %s";
        } else {
            fact = "the %s of %s differs from that of %s";
        }
        return fact.formatted(name, node, names)
                + ", so a client may be rejected by some nodes; copy the right file to all nodes";
    }
}
