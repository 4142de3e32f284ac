package proglog.named;

import io.grpc.Status;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.consensus.ConsensusConfig;
import proglog.logs.v1.Retention;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;
import proglog.storage.SegmentedLogConfig;

/// Creates, configures and deletes all partitions of a topic in one step. For many threads.
record TopicChanges(Routes routes) {

    private static final Logger logger = LoggerFactory.getLogger(TopicChanges.class);
    private static final Duration FAREWELL = Duration.ofSeconds(1);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);

    static long newRequestId() {
        return RANDOM.nextLong(1, Long.MAX_VALUE);
    }

    /// Adds the partitions `from` up to `to` to `topic`, and returns them. Further partitions have
    /// the retention of the first.
    List<LogState> create(
            String topic,
            int from,
            int to,
            long requestId,
            Retention retention,
            Deadline deadline) {
        if (routes.node().editor().cluster().commands().isEmpty()) {
            throw Placement.refusal("only a cluster with the engine jraft has named logs");
        }
        var _ = routes.node().editor().current(deadline);
        requireAllUpgraded();
        return edit(topic, all -> created(all, topic, from, to, requestId, retention), deadline)
                .subList(from, to);
    }

    /// Whether all `logs` have a leader that takes appends before `deadline`. A follower knows the
    /// leader before that, so the leader must say so itself.
    boolean awaitLeaders(List<LogState> logs, Deadline deadline) {
        NodeStatuses reports = routes.node().reports();
        return deadline.poll(
                POLL_PERIOD, () -> logs.stream().allMatch(log -> reports.leader(log).isPresent()));
    }

    /// A node of an earlier version would misread a command, or stop at it.
    void requireAllUpgraded() {
        if (routes.node().catalogue().isInUse()) {
            return;
        }
        routes.node()
                .reports()
                .askAll()
                .forEach((name, answer) -> {
                    if (answer.status().getCode() == Status.Code.UNIMPLEMENTED) {
                        throw Placement.refusal(
                                "%s is of an earlier version, or still starting: upgrade all nodes first"
                                        .formatted(name));
                    }
                    if (answer.report().isEmpty()) {
                        throw Placement.refusal(
                                "%s does not say whether it is upgraded: until the cluster has had a named log, all nodes must be up for this"
                                        .formatted(name));
                    }
                });
    }

    /// The catalogue after [#create].
    CatalogueState created(
            CatalogueState all,
            String topic,
            int from,
            int to,
            long requestId,
            Retention retention) {
        List<LogState> there = LogNames.partitions(topic, all.getLogsMap());
        if (there.size() >= to && there.get(from).getRequestId() == requestId) {
            return all;
        }
        if (there.size() > from) {
            throw Status.ALREADY_EXISTS
                    .withDescription(
                            "there is a log '%s' already; choose another name, or delete it first"
                                    .formatted(LogNames.of(topic, from)))
                    .asRuntimeException();
        }
        if (there.size() < from) {
            throw Calls.unknown(LogNames.of(topic, there.size()));
        }
        long origin =
                all.getPlacement() == 0 ? RANDOM.nextInt(1, Integer.MAX_VALUE) : all.getOrigin();
        LogState model = from == 0 ? with(usual(), retention) : there.getFirst();
        CatalogueState after = all;
        for (int partition = from; partition < to; partition++) {
            LogState log =
                    LogState.newBuilder()
                            .setName(LogNames.of(topic, partition))
                            .setId(
                                    origin << Integer.SIZE
                                            | Integer.toUnsignedLong(RANDOM.nextInt()))
                            .setRequestId(requestId)
                            .setCreatedMillis(System.currentTimeMillis())
                            .setRetainBytes(model.getRetainBytes())
                            .setRetainMillis(model.getRetainMillis())
                            .build();
            after =
                    after.toBuilder()
                            .putLogs(
                                    log.getName(),
                                    routes.node()
                                            .placement(after)
                                            .founded(log, partition - from, to - from))
                            .build();
        }
        return after;
    }

    /// A log with the retention of this node's settings.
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

    private static LogState with(LogState log, Retention retention) {
        if (retention.getBytes() < 0 || retention.getAgeMillis() < 0) {
            throw new IllegalArgumentException(
                    "a limit of the retention is above 2^63; use 0 for no limit");
        }
        return log.toBuilder()
                .setRetainBytes(retention.hasBytes() ? retention.getBytes() : log.getRetainBytes())
                .setRetainMillis(
                        retention.hasAgeMillis() ? retention.getAgeMillis() : log.getRetainMillis())
                .build();
    }

    /// Changes what is set in `retention`, for the topic that begins with `first`. Returns its
    /// partitions.
    List<LogState> configure(LogState first, Retention retention, Deadline deadline) {
        return edit(
                first.getName(),
                all -> {
                    if (partitions(first, all).isEmpty()) {
                        throw Calls.unknown(first.getName());
                    }
                    CatalogueState.Builder after = all.toBuilder();
                    partitions(first, all)
                            .forEach(log -> after.putLogs(log.getName(), with(log, retention)));
                    return after.build();
                },
                deadline);
    }

    /// Deletes the topic that begins with `first`, and no later one of its name. Then it waits a
    /// moment until the nodes that are up know that, and so take no more calls for it.
    void delete(LogState first, Deadline deadline) {
        List<LogState> deleted = partitions(first, routes.node().catalogue().state());
        var _ =
                edit(
                        first.getName(),
                        all -> {
                            CatalogueState.Builder after = all.toBuilder();
                            partitions(first, all).forEach(log -> after.removeLogs(log.getName()));
                            return after.build();
                        },
                        deadline);
        var _ =
                deadline.atMost(FAREWELL)
                        .poll(POLL_PERIOD, () -> deleted.stream().noneMatch(this::isServed));
        deleted.forEach(this::warnOfSurvivors);
    }

    private boolean isServed(LogState log) {
        return log.getCopiesList().stream()
                .anyMatch(copy -> routes.node().reports().open(log, copy.getNode()).isPresent());
    }

    private void warnOfSurvivors(LogState log) {
        List<String> absent =
                log.getCopiesList().stream()
                        .map(CopyState::getNode)
                        .filter(name -> routes.node().reports().of(name).isEmpty())
                        .toList();
        if (2 * absent.size() > log.getCopiesCount()) {
            logger.warn(
                    "log '{}' is deleted, but most of its replicas are on {}, which do not answer."
                            + " If they are only cut off, they acknowledge appends until they learn"
                            + " of the deletion: stop these nodes or the log's producers",
                    log.getName(),
                    absent);
        }
    }

    private static List<LogState> partitions(LogState first, CatalogueState all) {
        String topic = LogNames.topic(first.getName());
        if (!topic.equals(first.getName())) {
            throw new IllegalArgumentException(
                    "'%s' is a partition: it is configured and deleted with '%s'"
                            .formatted(first.getName(), topic));
        }
        List<LogState> now = LogNames.partitions(topic, all.getLogsMap());
        return !now.isEmpty() && now.getFirst().getId() == first.getId() ? now : List.of();
    }

    private List<LogState> edit(
            String topic, UnaryOperator<CatalogueState> wanted, Deadline deadline) {
        return LogNames.partitions(
                topic, routes.node().editor().editTopic(topic, wanted, deadline).getLogsMap());
    }
}
