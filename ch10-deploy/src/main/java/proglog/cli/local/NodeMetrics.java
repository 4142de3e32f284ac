package proglog.cli.local;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.cli.node.LocalNode;

/// Metrics of a node, read from its admin port. Immutable.
///
/// @param values by name of the series
/// @param lag on the leader: how many entries each node is behind
/// @param logs the values of each partition, by name of the series
/// @param formats the newest format that each node reads, as far as this node knows
record NodeMetrics(
        Map<String, Long> values,
        Map<String, Long> lag,
        Map<String, Map<String, Long>> logs,
        Map<String, Integer> formats) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern LINE =
            Pattern.compile("(proglog_\\w+?)(?:_ratio)?(\\{.*})? ([-+.\\dE]+)");
    private static final Pattern NODE = Pattern.compile("proglog_node=\"([^\"]*)\"");
    private static final Pattern LOG = Pattern.compile("[{,]proglog_log=\"([^\"]*)\"");

    NodeMetrics {
        values = Map.copyOf(values);
        lag = Map.copyOf(lag);
        logs = Map.copyOf(logs);
        formats = Map.copyOf(formats);
    }

    /// The current metrics of `node`; empty if it does not respond.
    static Optional<NodeMetrics> of(LocalNode node) {
        return page(node, "/metrics").map(NodeMetrics::parse);
    }

    /// The page at `path` on the admin port of `node`; empty if the node does not serve it.
    static Optional<String> page(LocalNode node, String path) {
        return AdminPage.of(node, path, TIMEOUT).filter(AdminPage::isOk).map(AdminPage::text);
    }

    static NodeMetrics parse(String page) {
        Map<String, Long> values = new HashMap<>();
        Map<String, Long> lag = new HashMap<>();
        Map<String, Map<String, Long>> logs = new HashMap<>();
        Map<String, Integer> formats = new HashMap<>();
        for (String line : page.split("\n")) {
            Matcher found = LINE.matcher(line);
            if (!found.matches()) {
                continue;
            }
            long value = (long) Double.parseDouble(found.group(3));
            String labels = Optional.ofNullable(found.group(2)).orElse("");
            Matcher node = NODE.matcher(labels);
            Matcher log = LOG.matcher(labels);
            if (found.group(1).equals("proglog_raft_lag") && node.find()) {
                lag.put(node.group(1), value);
            } else if (found.group(1).equals("proglog_logs_format") && node.find()) {
                formats.put(node.group(1), (int) value);
            } else if (found.group(1).startsWith("proglog_logs_") && log.find()) {
                logs.computeIfAbsent(log.group(1), _ -> new HashMap<>()).put(found.group(1), value);
            } else {
                values.put(found.group(1), value);
            }
        }
        return new NodeMetrics(values, lag, logs, formats);
    }

    boolean leads() {
        return is("proglog_raft_leading");
    }

    /// Whether the node's version and engine support topics.
    boolean hasTopics() {
        return values.containsKey("proglog_logs_copies");
    }

    boolean hasFailed() {
        return is("proglog_raft_failed");
    }

    /// Whether the node is that of `proglog dev`, the only one with a Kafka port but no ACL.
    boolean isDev() {
        return values.containsKey("proglog_kafka_connections")
                && !values.containsKey("proglog_files_newest");
    }

    private boolean is(String name) {
        return values.getOrDefault(name, 0L) == 1;
    }

    /// The value of a series as text, or `-`.
    String text(String name) {
        return Optional.ofNullable(values.get(name)).map(String::valueOf).orElse("-");
    }

    /// The range of readable offsets as text.
    String offsets() {
        return "[%s, %s)"
                .formatted(text("proglog_log_offset_first"), text("proglog_log_offset_next"));
    }
}
