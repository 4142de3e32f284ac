package proglog.named;

import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.logs.v1.LogInfo;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;
import proglog.storage.SegmentedLogConfig;

/// Creates, configures and deletes all partitions of a topic in one step. Thread-safe.
record TopicChanges(Routes routes) {

    private static final Logger logger = LoggerFactory.getLogger(TopicChanges.class);
    private static final Duration PROPAGATION = Duration.ofSeconds(1);
    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final int SMALL_TOPIC = 32;
    private static final Duration REPORT_PERIOD = Duration.ofMillis(20);
    private static final Duration POLL_PERIOD = Duration.ofMillis(4);

    boolean arePossible() {
        return routes.node().editor().cluster().commands().isPresent();
    }

    /// Makes the creation, and returns the partitions that it asks for.
    List<LogState> create(TopicCreation asked, Deadline deadline) {
        if (!arePossible()) {
            throw Rejection.failedPrecondition("only a cluster with the engine jraft has topics");
        }
        boolean existed = routes.node().editor().current(deadline).containsLogs(asked.topic());
        requireAllUpgraded();
        NodeStatuses reports = routes.node().reports();
        if (reports.nodes().size() > Assignments.REPLICATION_FACTOR) { // placement has a choice
            var _ = deadline.atMost(PROPAGATION).poll(POLL_PERIOD, reports::knowsAll);
        }
        List<LogState> all =
                edit(asked.topic(), before -> created(before, asked, deadline), deadline);
        if (existed) {
            awaitKnown(deadline);
        }
        return all.subList(asked.from(), asked.to());
    }

    /// Whether all `partitions` have a leader that accepts appends before `deadline`. A follower
    /// knows the leader before that, so the leader must say so itself.
    boolean awaitLeaders(List<LogState> partitions, Deadline deadline) {
        NodeStatuses reports = routes.node().reports();
        if (partitions.size() <= SMALL_TOPIC) { // it must not wait for the creation of a large one
            partitions.stream()
                    .filter(partition -> reports.leader(partition).isEmpty())
                    .forEach(partition -> routes.hurry(partition, Urgency.IN_USE));
        }
        return deadline.poll(
                POLL_PERIOD,
                () ->
                        partitions.stream()
                                .allMatch(partition -> reports.leader(partition).isPresent()));
    }

    /// A node of an earlier version would misread a command, or stop at it.
    void requireAllUpgraded() {
        if (routes.node().catalogue().isInUse()) {
            return;
        }
        routes.node()
                .reports()
                .askAll()
                .forEach((name, response) -> {
                    if (response.status().getCode() == Status.Code.UNIMPLEMENTED) {
                        throw Rejection.failedPrecondition(
                                "%s is of an earlier version, or still starting: upgrade all nodes first"
                                        .formatted(name));
                    }
                    if (response.isLate()) { // which the client retries
                        throw new LogUnavailableException(
                                "%s has not said yet whether it is upgraded: until the cluster has had a topic, all nodes must be up for this"
                                        .formatted(name));
                    }
                    if (response.report().isEmpty()) {
                        throw Rejection.failedPrecondition(
                                "%s does not say whether it is upgraded: until the cluster has had a topic, all nodes must be up for this"
                                        .formatted(name));
                    }
                });
    }

    /// The catalogue after [#create].
    CatalogueState created(CatalogueState all, TopicCreation asked, Deadline deadline) {
        TopicSettings settings =
                new TopicSettings(usual())
                        .changed(chosen -> chosen.putAll(asked.settings()), usual());
        List<LogState> there = PartitionNames.partitions(asked.topic(), all.getLogsMap());
        boolean adopts = asked.mayAdopt(there) && areEmpty(there, deadline);
        if (adopts || there.isEmpty()) {
            requireFormat(settings.format(), all, there);
        }
        return asked.applyTo(all, settings, adopts, routes.node()::placement);
    }

    // Only a leader knows of every acknowledged record.
    private boolean areEmpty(List<LogState> partitions, Deadline deadline) {
        var _ = awaitLeaders(partitions, deadline.atMost(ELECTION));
        List<LogInfo> now = Descriptions.ask(routes.node().reports()).of(partitions);
        if (now.stream().anyMatch(partition -> partition.getNext() > 0)) {
            return false;
        }
        if (now.stream().anyMatch(partition -> partition.getLeader().isEmpty())) {
            throw new LogUnavailableException(
                    "'%s' was created on first use, and has no leader that could tell whether it is empty"
                            .formatted(partitions.getFirst().getName()));
        }
        return true;
    }

    private void requireFormat(int format, CatalogueState all, List<LogState> partitions) {
        NodeStatuses reports = routes.node().reports();
        if (format == 0) {
            return;
        }
        if (!reports.allRead(format, LogState.getDefaultInstance())) {
            var _ = reports.askAll(); // a node may have started a moment ago
        }
        Stream.concat(
                        reports.nodes().stream().map(ClusterNode::name),
                        partitions.stream()
                                .flatMap(partition -> partition.getCopiesList().stream())
                                .map(CopyState::getNode))
                .forEach(node -> ClusterFormat.require(format, node, reports.format(node), all));
    }

    // So that an append after a change usually meets the new settings, whichever node gets it.
    private void awaitKnown(Deadline deadline) {
        long own = routes.node().catalogue().state().getPlacement();
        var _ =
                deadline.atMost(PROPAGATION)
                        .poll(
                                REPORT_PERIOD,
                                () -> {
                                    routes.node().reports().poll();
                                    return routes.node().reports().fresh().stream()
                                            .allMatch(report -> report.getPlacement() >= own);
                                });
    }

    /// A partition with the retention of this node's settings.
    LogState usual() {
        ConsensusConfig usual = routes.node().config();
        return LogState.newBuilder()
                .setRetainBytes(usual.retainBytes() == Long.MAX_VALUE ? 0 : usual.retainBytes())
                .setRetainMillis(
                        usual.retainAge().equals(SegmentedLogConfig.FOREVER)
                                ? 0
                                : usual.retainAge().toMillis())
                .build();
    }

    /// Lets `change` edit the chosen settings of the topic that begins with `first`, and returns
    /// the topic's partitions. `change` runs several times, and must be idempotent.
    List<LogState> configure(
            LogState first, Consumer<Map<String, String>> change, Deadline deadline) {
        List<LogState> changed =
                edit(first.getName(), all -> configured(all, first, change), deadline);
        awaitKnown(deadline);
        return changed;
    }

    /// The catalogue after [#configure].
    CatalogueState configured(
            CatalogueState all, LogState first, Consumer<Map<String, String>> change) {
        List<LogState> partitions = partitions(first, all);
        if (partitions.isEmpty()) {
            throw Calls.unknown(first.getName());
        }
        TopicSettings before = new TopicSettings(partitions.getFirst());
        TopicSettings settings = before.changed(change, usual());
        if (settings.format() > before.format()) {
            requireFormat(settings.format(), all, partitions);
        }
        CatalogueState.Builder after = all.toBuilder();
        partitions.forEach(partition ->
                after.putLogs(
                        partition.getName(),
                        settings.copyTo(partition.toBuilder()).clearIsImplicit().build()));
        return after.build();
    }

    /// Deletes the topic that begins with `first`, and no later topic of its name. Then it waits a
    /// moment until the nodes that are up know that, and so accept no more calls for it.
    void delete(LogState first, Deadline deadline) {
        List<LogState> deleted = partitions(first, routes.node().catalogue().state());
        var _ =
                edit(
                        first.getName(),
                        all -> {
                            CatalogueState.Builder after = all.toBuilder();
                            partitions(first, all)
                                    .forEach(partition -> after.removeLogs(partition.getName()));
                            return after.build();
                        },
                        deadline);
        var _ =
                deadline.atMost(PROPAGATION)
                        .poll(POLL_PERIOD, () -> deleted.stream().noneMatch(this::isServed));
        deleted.forEach(this::warnOfSurvivors);
    }

    private boolean isServed(LogState partition) {
        return partition.getCopiesList().stream()
                .anyMatch(replica ->
                        routes.node().reports().open(partition, replica.getNode()).isPresent());
    }

    private void warnOfSurvivors(LogState partition) {
        List<String> absent =
                partition.getCopiesList().stream()
                        .map(CopyState::getNode)
                        .filter(name -> routes.node().reports().of(name).isEmpty())
                        .toList();
        if (2 * absent.size() > partition.getCopiesCount()) {
            logger.warn(
                    "partition '{}' is deleted, but most of its replicas are on {}, which do not"
                            + " respond. If those nodes are only partitioned away, they"
                            + " acknowledge appends until they learn of the deletion: stop these"
                            + " nodes or the topic's producers",
                    partition.getName(),
                    absent);
        }
    }

    private static List<LogState> partitions(LogState first, CatalogueState all) {
        String topic = PartitionNames.topic(first.getName());
        if (!topic.equals(first.getName())) {
            throw new IllegalArgumentException(
                    "'%s' is a partition: it is configured and deleted with '%s'"
                            .formatted(first.getName(), topic));
        }
        List<LogState> now = PartitionNames.partitions(topic, all.getLogsMap());
        return !now.isEmpty() && now.getFirst().getId() == first.getId() ? now : List.of();
    }

    private List<LogState> edit(
            String topic, UnaryOperator<CatalogueState> wanted, Deadline deadline) {
        return PartitionNames.partitions(
                topic, routes.node().editor().editTopic(topic, wanted, deadline).getLogsMap());
    }
}
