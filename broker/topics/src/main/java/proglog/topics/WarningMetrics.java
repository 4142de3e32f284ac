package proglog.topics;

import com.google.common.base.Suppliers;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleGauge;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import proglog.grpc.Parts;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.PartitionEntry;

/// The metrics by which an alert names a cause, rather than each partition that it affects.
/// Thread-safe.
///
/// @param parts gets the gauges
record WarningMetrics(Routes routes, NodeWatch watch, Parts parts) {

    private static final AttributeKey<String> NODE = AttributeKey.stringKey("proglog.node");
    private static final AttributeKey<String> WARNING = AttributeKey.stringKey("proglog.warning");
    private static final AttributeKey<String> LIMIT = AttributeKey.stringKey("proglog.limit");
    private static final AttributeKey<String> TOPIC = AttributeKey.stringKey("proglog.topic");

    void show() {
        gauge("warning", "{warning}", "1 while the node has this warning", this::warnings);
        gauge(
                "limit.usage",
                "{fraction}",
                "The used part of a shared limit",
                WarningMetrics::limits);
        gauge(
                "disk.room",
                "By",
                "Disk space that appends may still take",
                (now, shown) -> shown.record((double) now.disk().room()));
        gauge(
                "disk.size",
                "By",
                "Size of the disk",
                (now, shown) -> shown.record((double) now.disk().size()));
        gauge(
                "disk.time.left",
                "s",
                "When the disk will be full",
                (now, shown) ->
                        shown.record(
                                now.disk()
                                        .timeLeft()
                                        .map(left -> (double) left.toSeconds())
                                        .orElse(Double.POSITIVE_INFINITY)));
        gauge(
                "cpu.wait",
                "s",
                "Mean wait of a thread for a CPU",
                (now, shown) -> shown.record(now.cpuWait().toNanos() / 1e9));
        gauge(
                "failed.logins",
                "{login}",
                "Failed log-ins of the last five minutes",
                (now, shown) -> shown.record((double) now.failedLogins()));
        // An open console reads the metrics each second.
        Supplier<Map<String, Integer>> missing =
                Suppliers.memoizeWithExpiration(this::missing, NodeWatch.PERIOD);
        gauge(
                "replicas.missing",
                "{replica}",
                "Replicas of a node that are not in sync",
                (_, shown) ->
                        missing.get()
                                .forEach((node, count) ->
                                        shown.record(count, Attributes.of(NODE, node))));
    }

    private void gauge(
            String name,
            String unit,
            String description,
            BiConsumer<Vitals, ObservableDoubleMeasurement> measure) {
        Meter meter = routes.node().telemetry().meter();
        parts.add(
                meter.gaugeBuilder("proglog.node." + name)
                        .setUnit(unit)
                        .setDescription(description)
                        .buildWithCallback(shown ->
                                watch.latest().ifPresent(now -> measure.accept(now, shown))),
                ObservableDoubleGauge::close);
    }

    private void warnings(Vitals now, ObservableDoubleMeasurement shown) {
        for (Warning warning : Warning.values()) {
            shown.record(
                    warning.of(now).isPresent() ? 1 : 0,
                    Attributes.of(NODE, routes.node().name(), WARNING, warning.label()));
        }
    }

    // Far from the limit, the fullest topic changes often, and each change would begin a series.
    private static void limits(Vitals now, ObservableDoubleMeasurement shown) {
        for (Vitals.Usage one : now.limits()) {
            shown.record(
                    one.fraction(),
                    Attributes.of(LIMIT, one.limit(), TOPIC, one.isNear() ? one.topic() : ""));
        }
    }

    private Map<String, Integer> missing() {
        ReplicaContext node = routes.node();
        Map<String, Integer> byNode = new HashMap<>(Map.of(node.name(), 0));
        if (routes.reconciler().isCurrent()) {
            for (PartitionEntry partition : node.catalogue().state().getPartitionsMap().values()) {
                node.reports()
                        .risks(partition)
                        .absent()
                        .forEach(name -> byNode.merge(name, 1, Integer::sum));
            }
        }
        return byNode;
    }
}
