package proglog.named;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import proglog.CommitLogException;
import proglog.OffsetRange;
import proglog.VisibleText;
import proglog.consensus.ReplicatedLog;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.CopyReport;
import proglog.named.v1.LogState;

/// The metrics of partitions, and of the consumers of all logs, measured when they are read. They
/// have names of their own, so that a sum over a series of the default log stays what it was.
/// Thread-safe.
final class PartitionMetrics {

    private static final AttributeKey<String> PARTITION = AttributeKey.stringKey("proglog.log");
    private static final AttributeKey<String> CONSUMER = AttributeKey.stringKey("proglog.consumer");
    private static final AttributeKey<String> NODE = AttributeKey.stringKey("proglog.node");
    private static final AttributeKey<String> REASON = AttributeKey.stringKey("proglog.reason");
    private static final AttributeKey<String> CONFIG = AttributeKey.stringKey("proglog.config");
    private static final String DEFAULT_LOG = "(default)";
    private static final int MAX_CONSUMERS = 20; // of a partition: those that lag most

    private final Routes routes;
    private final Topics topics;
    private final ReplicatedLog defaultLog;
    private final ObservableLongMeasurement replicas;
    private final ObservableLongMeasurement limit;
    private final ObservableLongMeasurement format;
    private final ObservableLongMeasurement hasLeader;
    private final ObservableLongMeasurement missing;
    private final ObservableLongMeasurement atRisk;
    private final ObservableLongMeasurement differs;
    private final ObservableLongMeasurement leading;
    private final ObservableLongMeasurement first;
    private final ObservableLongMeasurement next;
    private final ObservableLongMeasurement size;
    private final ObservableLongMeasurement position;
    private final ObservableLongMeasurement lag;
    private final ObservableLongMeasurement term;
    private final ObservableLongMeasurement behind;
    private final Traffic.Shown traffic;

    private PartitionMetrics(Meter meter, Routes routes, Topics topics, ReplicatedLog defaultLog) {
        this.topics = topics;
        this.routes = routes;
        this.defaultLog = defaultLog;
        replicas = gauge(meter, "logs.copies", "{copy}", "Replicas of partitions on this node");
        limit = gauge(meter, "logs.copies.limit", "{copy}", "The setting max-log-copies");
        format = gauge(meter, "logs.format", "{format}", "The newest format that a node reads");
        hasLeader = gauge(meter, "logs.has.leader", "{log}", "1 if this node knows of a leader");
        missing =
                gauge(
                        meter,
                        "logs.copies.missing",
                        "{copy}",
                        "How many more replicas should be in sync");
        atRisk = gauge(meter, "logs.at.risk", "{log}", "1 if it tolerates too few failures");
        differs =
                gauge(
                        meter,
                        "config.differs",
                        "{value}",
                        "1 if a file or setting of this node differs from the cluster's");
        leading = gauge(meter, "logs.leading", "{log}", "1 while this node leads the partition");
        first = gauge(meter, "logs.offset.first", "{offset}", "Lowest offset that can be read");
        next = gauge(meter, "logs.offset.next", "{offset}", "Offset of the next record");
        size = gauge(meter, "logs.store.size", "By", "Size of the segments on the disk");
        position =
                gauge(
                        meter,
                        "consumer.position",
                        "{offset}",
                        "The position that a consumer has saved");
        lag = gauge(meter, "consumer.lag", "{record}", "Records after the position of a consumer");
        term = gauge(meter, "logs.term", "{term}", "The latest term of the partition on this node");
        behind =
                gauge(
                        meter,
                        "logs.lag",
                        "{entry}",
                        "How many entries the slowest replica is behind");
        traffic = Traffic.Shown.in(meter);
        DiskMetrics.damaged(meter).add(0);
    }

    private static ObservableLongMeasurement gauge(
            Meter meter, String name, String unit, String description) {
        return meter.gaugeBuilder("proglog." + name)
                .ofLongs()
                .setUnit(unit)
                .setDescription(description)
                .buildObserver();
    }

    /// Adds the metrics to `meter`, until the result is closed.
    static BatchCallback show(Meter meter, Routes routes, Topics topics, ReplicatedLog defaultLog) {
        PartitionMetrics all = new PartitionMetrics(meter, routes, topics, defaultLog);
        return meter.batchCallback(
                all::measure,
                all.replicas,
                all.limit,
                all.format,
                all.hasLeader,
                all.missing,
                all.atRisk,
                all.differs,
                all.leading,
                all.first,
                all.next,
                all.size,
                all.position,
                all.lag,
                all.term,
                all.behind,
                all.traffic.appendedRecords(),
                all.traffic.appendedBytes(),
                all.traffic.readRecords(),
                all.traffic.readBytes(),
                all.traffic.failures(),
                all.traffic.cursors());
    }

    private void measure() {
        ReplicaContext node = routes.node();
        CatalogueState all = node.catalogue().state();
        replicas.record(node.placement(all).replicasOn(node.name()));
        limit.record(node.maxReplicas());
        node.reports()
                .formatsOfAll()
                .forEach((name, its) -> format.record(its, Attributes.of(NODE, name)));
        measureDifferences(node);
        measureConsumers(DEFAULT_LOG, defaultLog, held -> held);
        if (!routes.reconciler().isCurrent()) {
            return;
        }
        all.getLogsMap().values().forEach(this::measure);
        topics.ledGroups()
                .ifPresent(groups ->
                        all.getLogsMap()
                                .values()
                                .forEach(partition -> measureGroups(partition, groups)));
    }

    private void measureDifferences(ReplicaContext node) {
        if (node.isIdle()) {
            node.reports().poll(); // for the next measurement
        }
        Map<String, String> found = node.reports().differences().of(node.name());
        for (String name : node.reports().commonConfig().values().keySet()) {
            differs.record(
                    found.containsKey(name) ? 1 : 0,
                    Attributes.of(NODE, node.name(), CONFIG, name));
        }
    }

    // A sound partition has one series, not one for each reason.
    private void measureRisks(LogState partition) {
        Set<Risks.Reason> reasons = routes.node().reports().risks(partition).all().keySet();
        String name = partition.getName();
        if (reasons.isEmpty()) {
            atRisk.record(0, Attributes.of(PARTITION, name, REASON, "none"));
        }
        reasons.forEach(
                one -> atRisk.record(1, Attributes.of(PARTITION, name, REASON, one.label())));
    }

    // Uses the reports, and so excludes what retention has deleted.
    private void measureGroups(LogState partition, GroupStore groups) {
        partition.getCopiesList().stream()
                .flatMap(replica ->
                        routes.node().reports().open(partition, replica.getNode()).stream())
                .mapToLong(one -> one.hasCommittedEnd() ? one.getCommittedEnd() : one.getNext())
                .max()
                .ifPresent(end ->
                        record(
                                partition.getName(),
                                groups.positions(partition),
                                new OffsetRange(0, end)));
    }

    private void measure(LogState partition) {
        Attributes name = Attributes.of(PARTITION, partition.getName());
        hasLeader.record(routes.leader(partition).isPresent() ? 1 : 0, name);
        missing.record(routes.node().reports().replicas(partition).missing(), name);
        measureRisks(partition);
        routes.reconciler()
                .open(partition)
                .ifPresent(replica -> {
                    CopyReport report = replica.report(true);
                    leading.record(report.getLeads() ? 1 : 0, name);
                    first.record(report.getFirst(), name);
                    next.record(report.getNext(), name);
                    size.record(report.getBytes(), name);
                    term.record(report.getTerm(), name);
                    traffic.record(replica.partition().traffic(), name);
                    if (report.getLeads()) {
                        behind.record(
                                replica.log().consensus().stats().lag().values().stream()
                                        .reduce(0L, Math::max),
                                name);
                    }
                    measureConsumers(
                            partition.getName(),
                            replica.log(),
                            held ->
                                    TransactionReports.counted(
                                            replica.partition().transactions(), held));
                });
    }

    // Only on the leader, so that each consumer has one series.
    private void measureConsumers(
            String name, ReplicatedLog log, UnaryOperator<OffsetRange> counted) {
        if (!log.consensus().leadership().isSelf()) {
            return;
        }
        try {
            record(name, log.positions().applied(), counted.apply(log.offsets()));
        } catch (CommitLogException _) {
            // the replica is closed
        }
    }

    private void record(String partition, Map<String, Long> positions, OffsetRange there) {
        positions.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .limit(MAX_CONSUMERS)
                .forEach(one -> {
                    // A client has chosen the name, and the page may be read in a terminal.
                    Attributes consumer =
                            Attributes.of(
                                    PARTITION, partition, CONSUMER, VisibleText.line(one.getKey()));
                    position.record(one.getValue(), consumer);
                    lag.record(
                            there.next() - Math.clamp(one.getValue(), there.first(), there.next()),
                            consumer);
                });
    }
}
