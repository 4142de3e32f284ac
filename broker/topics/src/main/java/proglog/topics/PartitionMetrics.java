package proglog.topics;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import proglog.CommitLogException;
import proglog.OffsetRange;
import proglog.consensus.PositionKey;
import proglog.consensus.ReplicatedLog;
import proglog.text.VisibleText;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.cluster.PartitionFigures;
import proglog.topics.cluster.Risks;
import proglog.topics.groups.GroupStore;
import proglog.topics.partition.Traffic;
import proglog.topics.replicas.DiskMetrics;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaReport;

/// The metrics of partitions, and of the consumers of all logs, measured when they are read. They
/// have names of their own, so that a sum over a series of the default log stays what it was.
/// Thread-safe.
///
/// A reading costs as much as it has series. So where there are many partitions, an idle one has
/// only the series that an alert or a rate needs, and is otherwise part of a sum.
final class PartitionMetrics {

    private static final AttributeKey<String> PARTITION = AttributeKey.stringKey("proglog.log");
    private static final AttributeKey<String> CONSUMER = AttributeKey.stringKey("proglog.consumer");
    private static final AttributeKey<String> OWNER = AttributeKey.stringKey("proglog.owner");
    private static final AttributeKey<String> NODE = AttributeKey.stringKey("proglog.node");
    private static final AttributeKey<String> REASON = AttributeKey.stringKey("proglog.reason");
    private static final AttributeKey<String> CONFIG = AttributeKey.stringKey("proglog.config");
    private static final String DEFAULT_LOG = "(default)";
    private static final Attributes IDLE = Attributes.of(PARTITION, "(idle)");
    private static final int MANY_REPLICAS = 1000;
    private static final int MANY_PARTITIONS = 2000;
    private static final int MAX_CONSUMERS = 20; // of a partition: those that lag most

    private final Routes routes;
    private final GroupsPartition groupsPartition;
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
    private final Map<Long, PartitionActivity> activities = new HashMap<>(); // guarded by this

    /// The sums of the idle replicas.
    private static final class Idle {
        private long leading;
        private long bytes;
    }

    private PartitionMetrics(
            Meter meter, Routes routes, GroupsPartition groupsPartition, ReplicatedLog defaultLog) {
        this.groupsPartition = groupsPartition;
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
    static BatchCallback show(
            Meter meter, Routes routes, GroupsPartition groupsPartition, ReplicatedLog defaultLog) {
        PartitionMetrics all = new PartitionMetrics(meter, routes, groupsPartition, defaultLog);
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

    /// Whether idle partitions lack series of their own.
    static boolean areMany(Routes routes) {
        return routes.node().catalogue().state().getPartitionsCount() > MANY_PARTITIONS
                || routes.reconciler().replicas().size() > MANY_REPLICAS;
    }

    private synchronized void measure() {
        ReplicaContext node = routes.node();
        CatalogueState all = node.catalogue().state();
        Collection<PartitionEntry> partitions = all.getPartitionsMap().values();
        replicas.record(
                partitions.stream()
                        .filter(one -> Assignments.on(one, node.name()).isPresent())
                        .count());
        limit.record(node.maxReplicas());
        node.gate().formats().forEach((name, its) -> format.record(its, Attributes.of(NODE, name)));
        measureDifferences(node);
        var consumers = new ConsumerPositions(topic -> logs(topic, all), MAX_CONSUMERS);
        measureConsumers(consumers, DEFAULT_LOG, defaultLog, Long.MAX_VALUE, true);
        if (!routes.reconciler().isCurrent()) {
            return;
        }
        if (activities.size() > partitions.size()) {
            activities
                    .keySet()
                    .retainAll(
                            partitions.stream()
                                    .map(PartitionEntry::getId)
                                    .collect(Collectors.toSet()));
        }
        boolean showsAll = !areMany(routes);
        List<?> cluster = PartitionActivity.cluster(node.reports());
        Optional<LaggingGroups> groups = groupsPartition.led().map(store -> lagging(store, all));
        Idle idle = new Idle();
        for (PartitionEntry partition : partitions) {
            boolean isShown = measure(partition, cluster, showsAll, idle, consumers);
            groups.ifPresent(lagging -> measureGroups(partition.getName(), lagging, isShown));
        }
        if (!showsAll) {
            leading.record(idle.leading, IDLE);
            size.record(idle.bytes, IDLE);
        }
    }

    private List<ReplicatedLog> logs(String topic, CatalogueState all) {
        return PartitionNames.partitions(topic, all.getPartitionsMap()).stream()
                .flatMap(partition -> routes.reconciler().open(partition).stream())
                .map(Replica::log)
                .toList();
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
    private void record(String name, PartitionActivity.Health health, boolean isLed) {
        hasLeader.record(isLed ? 1 : 0, Attributes.of(PARTITION, name));
        missing.record(health.missing(), Attributes.of(PARTITION, name));
        List<Risks.Reason> reasons = health.risks();
        if (reasons.isEmpty()) {
            atRisk.record(0, Attributes.of(PARTITION, name, REASON, "none"));
        }
        reasons.forEach(
                one -> atRisk.record(1, Attributes.of(PARTITION, name, REASON, one.label())));
    }

    // The coordinator may have no replica of the partition, so this uses the reports.
    private LaggingGroups lagging(GroupStore store, CatalogueState all) {
        NodeStatuses reports = routes.node().reports();
        var groups =
                new LaggingGroups(
                        all.getPartitionsMap(),
                        one -> reports.replicas(one).figures().setName(one.getName()).build(),
                        MAX_CONSUMERS);
        store.described().forEach(groups::add);
        return groups;
    }

    private void measureGroups(String partition, LaggingGroups groups, boolean isShown) {
        for (LaggingGroups.Entry one : groups.in(partition)) {
            PositionKey consumer = new PositionKey(GroupStore.PREFIX + one.group(), "");
            record(partition, consumer, one.position(), one.row().lag(), isShown);
        }
    }

    // Returns whether the partition has all its series.
    private boolean measure(
            PartitionEntry partition,
            List<?> cluster,
            boolean showsAll,
            Idle idle,
            ConsumerPositions consumers) {
        NodeStatuses reports = routes.node().reports();
        PartitionActivity activity =
                activities.computeIfAbsent(partition.getId(), _ -> new PartitionActivity());
        PartitionActivity.Health health =
                activity.health(
                        reports.replicas(partition), cluster, () -> reports.risks(partition));
        boolean isLed = routes.leader(partition).isPresent();
        boolean isSound = isLed && health.isSound();
        Optional<Replica> here = routes.reconciler().open(partition);
        boolean isShown = showsAll || here.filter(replica -> isBusy(replica, activity)).isPresent();
        if (isShown || !isSound) {
            record(partition.getName(), health, isLed);
        }
        if (here.isEmpty()) {
            return isShown;
        }
        Replica replica = here.get();
        Attributes name = Attributes.of(PARTITION, partition.getName());
        int leads = replica.partition().leads() ? 1 : 0;
        if (isShown || !isSound) {
            leading.record(leads, name);
        } else {
            idle.leading += leads;
        }
        if (isShown) {
            measure(replica, name);
        } else {
            idle.bytes += activity.idleBytes(() -> replica.report(true).getBytes());
        }
        traffic.record(replica.partition().traffic(), name, isShown);
        measureConsumers(
                consumers,
                partition.getName(),
                replica.log(),
                replica.partition().transactions().committedEnd().orElse(Long.MAX_VALUE),
                isShown);
        return isShown;
    }

    private static boolean isBusy(Replica replica, PartitionActivity activity) {
        try {
            long served = replica.partition().traffic().records();
            Object progress =
                    List.of(replica.log().offsets(), replica.partition().compactedEnd(), served);
            return activity.isBusy(progress, served > 0, System.nanoTime());
        } catch (CommitLogException _) { // the replica is closed
            return false;
        }
    }

    private void measure(Replica replica, Attributes name) {
        ReplicaReport report = replica.report(true);
        first.record(report.getFirst(), name);
        next.record(report.getNext(), name);
        size.record(report.getBytes(), name);
        term.record(report.getTerm(), name);
        if (report.getLeads()) {
            behind.record(
                    replica.log().consensus().stats().lag().values().stream().reduce(0L, Math::max),
                    name);
        }
    }

    // Only on the leader, so that each consumer has one series.
    private void measureConsumers(
            ConsumerPositions consumers,
            String name,
            ReplicatedLog log,
            long committedEnd,
            boolean isShown) {
        if (!log.consensus().leadership().isSelf()) {
            return;
        }
        try {
            Map<PositionKey, Long> positions = consumers.in(name, log);
            OffsetRange held = log.offsets();
            positions.entrySet().stream()
                    .sorted(
                            Map.Entry.<PositionKey, Long>comparingByValue()
                                    .thenComparing(Map.Entry.comparingByKey()))
                    .limit(MAX_CONSUMERS)
                    .forEach(one -> {
                        long records = PartitionFigures.lag(one.getValue(), held, committedEnd);
                        record(name, one.getKey(), one.getValue(), Optional.of(records), isShown);
                    });
        } catch (CommitLogException _) {
            // the replica is closed
        }
    }

    // A client has chosen the name, and the page may be read in a terminal.
    private static Attributes labels(String partition, PositionKey key) {
        Attributes named =
                Attributes.of(PARTITION, partition, CONSUMER, VisibleText.line(key.name()));
        return key.hasOwner()
                ? named.toBuilder().put(OWNER, VisibleText.line(key.owner())).build()
                : named;
    }

    // Of a partition that is not shown, only the consumers that lag.
    private void record(
            String partition, PositionKey key, long at, Optional<Long> records, boolean isShown) {
        if (isShown || records.orElse(0L) > 0) {
            Attributes consumer = labels(partition, key);
            position.record(at, consumer);
            records.ifPresent(known -> lag.record(known, consumer));
        }
    }
}
