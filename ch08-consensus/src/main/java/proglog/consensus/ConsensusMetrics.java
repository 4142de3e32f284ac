package proglog.consensus;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongGauge;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/// The metrics of a node's consensus, measured when they are read. Thread-safe.
///
/// | series | meaning |
/// |---|---|
/// | `proglog.raft.leading` | 1 while this node leads, else 0 |
/// | `proglog.raft.failed` | 1 if this node must be restarted to take part again, else 0 |
/// | `proglog.raft.term` | the latest term it has heard of |
/// | `proglog.raft.commit.index` | the last index it knows to be committed |
/// | `proglog.raft.applied.index` | the last index it has applied |
/// | `proglog.raft.snapshot.index` | the last index in its latest snapshot |
/// | `proglog.raft.lag` | on the leader, by `proglog.node`: how many entries that node is behind |
public final class ConsensusMetrics implements AutoCloseable {

    private static final AttributeKey<String> NODE = AttributeKey.stringKey("proglog.node");

    private final Meter meter;
    private final Consensus<?> consensus;
    private final List<ObservableLongGauge> gauges = new ArrayList<>();

    private ConsensusMetrics(Meter meter, Consensus<?> consensus) {
        this.meter = meter;
        this.consensus = consensus;
    }

    /// Adds the metrics of `consensus` to `meter`, until they are closed.
    public static ConsensusMetrics show(Consensus<?> consensus, Meter meter) {
        ConsensusMetrics metrics = new ConsensusMetrics(meter, consensus);
        metrics.gauge(
                "leading",
                "{node}",
                "1 while this node is the leader",
                is(ConsensusStats.Role.LEADER));
        metrics.gauge(
                "failed",
                "{node}",
                "1 if the node has failed and must be restarted",
                is(ConsensusStats.Role.FAILED));
        metrics.gauge(
                "term",
                "{term}",
                "The latest Raft term that this node has seen",
                ConsensusStats::term);
        metrics.gauge(
                "commit.index", "{entry}", "The last committed index", ConsensusStats::commitIndex);
        metrics.gauge(
                "applied.index", "{entry}", "The last applied index", ConsensusStats::appliedIndex);
        metrics.gauge(
                "snapshot.index",
                "{entry}",
                "The last index in the latest snapshot",
                ConsensusStats::snapshotIndex);
        metrics.observe(
                "lag", "{entry}", "Replication lag of a node, in Raft entries", metrics::lag);
        return metrics;
    }

    private static ToLongFunction<ConsensusStats> is(ConsensusStats.Role role) {
        return stats -> stats.role() == role ? 1 : 0;
    }

    private void gauge(
            String name, String unit, String description, ToLongFunction<ConsensusStats> value) {
        observe(
                name,
                unit,
                description,
                measurement -> measurement.record(value.applyAsLong(consensus.stats())));
    }

    private void observe(
            String name,
            String unit,
            String description,
            Consumer<ObservableLongMeasurement> callback) {
        gauges.add(
                meter.gaugeBuilder("proglog.raft." + name)
                        .ofLongs()
                        .setUnit(unit)
                        .setDescription(description)
                        .buildWithCallback(callback));
    }

    private void lag(ObservableLongMeasurement measurement) {
        consensus
                .stats()
                .lag()
                .forEach((node, entries) -> measurement.record(entries, Attributes.of(NODE, node)));
    }

    @Override
    public void close() {
        gauges.forEach(ObservableLongGauge::close);
        gauges.clear();
    }
}
