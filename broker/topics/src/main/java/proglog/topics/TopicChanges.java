package proglog.topics;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.consensus.ConsensusConfig;
import proglog.storage.SegmentedLogConfig;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Rejection;
import proglog.topics.cluster.Combiner;
import proglog.topics.cluster.Edit;
import proglog.topics.cluster.Edits;
import proglog.topics.cluster.Mandate;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.decisions.Urgency;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

/// Commits the edits of a [TopicBatch], and waits for their effects. Thread-safe.
///
/// @param calls merges the edits of concurrent calls, for a protocol that has a call for each topic
record TopicChanges(Routes routes, Optional<Combiner<Edit<TopicDraft, ?>>> calls) {

    private static final Logger logger = LoggerFactory.getLogger(TopicChanges.class);
    private static final Duration PROPAGATION = Duration.ofSeconds(1);
    private static final int SMALL_TOPIC = 32;
    private static final Duration REPORT_PERIOD = Duration.ofMillis(20);
    private static final Duration POLL_PERIOD = Duration.ofMillis(4);

    TopicChanges(Routes routes) {
        this(routes, Optional.empty());
    }

    /// A batch that waits for no leaders.
    TopicBatch batch(Deadline deadline) {
        return new TopicBatch(this, false, deadline, Optional.empty());
    }

    /// @param mayWait whether an edit may wait for a partition, and so must delay no other call
    void commit(List<Edit<TopicDraft, ?>> edits, boolean mayWait, Deadline deadline) {
        if (calls.isEmpty() || mayWait) {
            converge(edits, deadline);
            return;
        }
        // The commit has a thread of its own, so that a cancelled call does not fail the others.
        // Its empty mandate makes the leader check the age of the edits' own.
        Supplier<Boolean> shared =
                () -> {
                    calls.get().commit(edits, all -> converge(all, Deadline.never()));
                    return true;
                };
        var task = new FutureTask<>(() -> Mandate.under(() -> {}, shared));
        Thread.ofVirtual().name("log-topics").start(task);
        var _ = deadline.await(task);
    }

    private void converge(List<Edit<TopicDraft, ?>> edits, Deadline deadline) {
        // The name is for a message, which the clients of all edits may get.
        String name = edits.size() == 1 ? edits.getFirst().key() : "topics";
        Edits.commit(edits, fill -> converge(name, fill, deadline), deadline);
    }

    private void converge(String name, Consumer<TopicDraft> fill, Deadline deadline) {
        UnaryOperator<CatalogueState> wanted =
                all -> {
                    TopicDraft draft = new TopicDraft(this, all, deadline);
                    fill.accept(draft);
                    return draft.all();
                };
        var _ = routes.node().editor().editTopic(name, wanted, deadline);
    }

    boolean arePossible() {
        return routes.node().editor().cluster().commands().isPresent();
    }

    /// Makes this node's catalogue and its list of nodes current. One Raft log has both, but the
    /// reports take the list from it only when they poll.
    void refresh(Deadline deadline) {
        var _ = routes.node().editor().current(deadline);
        NodeStatuses reports = routes.node().reports();
        if (!reports.nodes().equals(reports.members())) {
            var _ = reports.askAll();
        }
    }

    /// Fails unless the cluster can create topics, and waits for what placement needs.
    ///
    /// @param refresh runs [#refresh], unless the batch has done so
    void prepareCreation(Runnable refresh, Deadline deadline) {
        if (!arePossible()) {
            throw Rejection.failedPrecondition("only a cluster with the engine jraft has topics");
        }
        refresh.run();
        NodeStatuses reports = routes.node().reports();
        if (!routes.node().catalogue().isInUse()) { // so far the node may not have polled
            reports.poll();
            var _ = reports.askAll();
        }
        if (reports.nodes().size() > Assignments.REPLICATION_FACTOR) { // placement has a choice
            var _ = deadline.atMost(PROPAGATION).poll(POLL_PERIOD, reports::knowsAll);
        }
    }

    /// Whether all `partitions` have a leader that accepts appends before `deadline`. A follower
    /// knows the leader before that, so the leader must say so itself.
    boolean awaitLeaders(List<PartitionEntry> partitions, Deadline deadline) {
        NodeStatuses reports = routes.node().reports();
        if (partitions.size() <= SMALL_TOPIC) { // it must not wait for the creation of a large one
            partitions.stream()
                    .filter(partition -> reports.leader(partition).isEmpty())
                    .forEach(partition -> routes.hurry(partition, Urgency.IN_USE));
        }
        return awaitEach(partitions, partition -> reports.leader(partition).isPresent(), deadline);
    }

    // A poll does not look at a partition again, so its cost does not grow with their number.
    private static boolean awaitEach(
            List<PartitionEntry> partitions,
            Predicate<PartitionEntry> condition,
            Deadline deadline) {
        return partitions.stream()
                .allMatch(partition -> deadline.poll(POLL_PERIOD, () -> condition.test(partition)));
    }

    /// Waits a moment, so that an append usually meets the new settings, whichever node gets it.
    void awaitKnown(Deadline deadline) {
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

    /// A partition with this node's defaults for topics.
    PartitionEntry usual() {
        ConsensusConfig usual = routes.node().config();
        PartitionEntry retention =
                PartitionEntry.newBuilder()
                        .setRetainBytes(
                                usual.retainBytes() == Long.MAX_VALUE ? 0 : usual.retainBytes())
                        .setRetainMillis(
                                usual.retainAge().equals(SegmentedLogConfig.FOREVER)
                                        ? 0
                                        : usual.retainAge().toMillis())
                        .build();
        return routes.brokerSettings().usual(retention);
    }

    /// Waits a moment until the nodes that are up accept no more calls for `deleted` partitions.
    void awaitClosed(List<PartitionEntry> deleted, Deadline deadline) {
        var _ = awaitEach(deleted, partition -> !isServed(partition), deadline.atMost(PROPAGATION));
        deleted.forEach(this::warnOfSurvivors);
    }

    private boolean isServed(PartitionEntry partition) {
        return Assignments.nodes(partition).stream()
                .anyMatch(name -> routes.node().reports().open(partition, name).isPresent());
    }

    private void warnOfSurvivors(PartitionEntry partition) {
        List<String> absent =
                Assignments.nodes(partition).stream()
                        .filter(name -> routes.node().reports().of(name).isEmpty())
                        .toList();
        if (2 * absent.size() > partition.getReplicasCount()) {
            logger.warn(
                    "partition '{}' is deleted, but most of its replicas are on {}, which do not"
                            + " respond. If those nodes are only partitioned away, they"
                            + " acknowledge appends until they learn of the deletion: stop these"
                            + " nodes or the topic's producers",
                    partition.getName(),
                    absent);
        }
    }
}
