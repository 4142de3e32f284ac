package proglog.named;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.LogState;
import proglog.named.v1.NodeReport;
import proglog.storage.DurableFiles;

/// The thread that reconciles all replicas of this node, twice a second and after each event.
/// Without partitions and Kafka's port it only waits. Thread-safe.
final class Reconciler {

    private static final Logger logger = LoggerFactory.getLogger(Reconciler.class);
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final Duration EAGER_PERIOD = Duration.ofMillis(50); // while things change
    private static final Duration EAGER = Duration.ofSeconds(1);
    private static final Duration REST_PER_REPLICA = Duration.ofMillis(2);
    private static final int MANY_REPLICAS = 75;
    private static final int MAX_SKIPPED_LOOKS = 3;
    private static final Duration HAND_OVER = Duration.ofSeconds(2);
    private static final Duration CLOSE = Duration.ofSeconds(5);

    private final ReplicaContext node;
    private final Semaphore events;
    private final Map<Long, ReplicaLifecycle> replicas =
            new ConcurrentHashMap<>(); // by the partition's id
    private final Reassignments reassignments;
    private final Registration registration;
    private volatile boolean isCurrent; // only ever becomes true
    private volatile boolean isStopping; // the same
    private boolean isClosed; // guarded by this
    private Optional<CatalogueState> swept = Optional.empty(); // by its thread, as those below
    private Deadline eager = Deadline.after(EAGER);
    private long polledNanos = System.nanoTime() - PERIOD.toNanos();
    private long orphans;
    private List<Optional<NodeReport>> reported = List.of();
    private int skippedLooks;

    /// @param events has a permit for each event
    /// @param replaceAfter the setting of that name
    Reconciler(ReplicaContext node, Semaphore events, Duration replaceAfter) {
        this.node = node;
        this.events = events;
        this.reassignments = new Reassignments(node, replaceAfter);
        this.registration = new Registration(node);
    }

    Registration registration() {
        return registration;
    }

    /// The thread's main loop.
    void run() throws InterruptedException {
        while (true) {
            while (isCurrent && isIdle()) {
                events.acquire();
            }
            try {
                look();
            } catch (IOException | RuntimeException failure) {
                logger.debug("the replicas could not be reconciled", failure);
            }
            // Every replica causes events, and every pass visits all replicas.
            Duration rest = REST_PER_REPLICA.multipliedBy(Math.min(replicas.size(), MANY_REPLICAS));
            Thread.sleep(rest);
            if (events.tryAcquire(period().minus(rest).toNanos(), TimeUnit.NANOSECONDS)) {
                events.drainPermits();
                eager = Deadline.after(EAGER);
            }
        }
    }

    private boolean isIdle() {
        return node.isIdle();
    }

    private Duration period() {
        return eager.hasPassed() ? PERIOD : EAGER_PERIOD;
    }

    /// One pass over all replicas. For the thread of [#run].
    void look() throws IOException {
        if (!isIdle() && System.nanoTime() - polledNanos >= period().toNanos() * 9 / 10) {
            polledNanos = System.nanoTime();
            node.reports().poll();
        }
        // After a start the node replays old commands. Acting on those would delete files.
        if (!isCurrent) {
            var _ = node.editor().current(Deadline.after(Duration.ofSeconds(2)));
            if (!isIdle()) {
                node.reports().poll(); // the list of nodes is current, too
            }
            isCurrent = true;
        }
        if (skipsLook()) {
            return;
        }
        CatalogueState all = node.catalogue().state();
        replicas.values().removeIf(ReplicaLifecycle::isDeleted);
        Map<Long, LogState> assigned = new HashMap<>();
        all.getLogsMap().values().stream()
                .filter(partition -> Assignments.on(partition, node.name()).isPresent())
                .forEach(partition -> assigned.put(partition.getId(), partition));
        assigned.keySet().forEach(this::keep);
        long leaderless =
                orphans
                        + replicas.values().stream()
                                .filter(replica -> replica.open().isEmpty())
                                .count();
        replicas.forEach(
                (id, replica) -> replica.look(Optional.ofNullable(assigned.get(id)), leaderless));
        noteOrphans();
        registration.look(all);
        reassignments.look(all);
        sweep(all);
    }

    // Without an event or a changed report, only a pause of some seconds can have ended.
    private boolean skipsLook() {
        List<Optional<NodeReport>> before = reported;
        reported =
                node.reports().nodes().stream().map(one -> node.reports().of(one.name())).toList();
        boolean skips =
                replicas.size() >= MANY_REPLICAS
                        && skippedLooks < MAX_SKIPPED_LOOKS
                        && orphans == 0
                        && eager.hasPassed()
                        && reported.equals(before);
        skippedLooks = skips ? skippedLooks + 1 : 0;
        return skips;
    }

    private synchronized void keep(long id) {
        if (!isClosed) {
            replicas.computeIfAbsent(id, _ -> new ReplicaLifecycle(node, id));
        }
    }

    /// The replicas that are open.
    List<Replica> replicas() {
        return replicas.values().stream().flatMap(replica -> replica.open().stream()).toList();
    }

    private void noteOrphans() {
        long before = orphans;
        orphans = replicas().stream().filter(open -> open.controller().isOrphaned()).count();
        if (orphans > before) {
            eager = Deadline.after(EAGER.multipliedBy(3));
        }
    }

    // Finds the files of partitions that were deleted or moved while this node was down.
    private void sweep(CatalogueState all) throws IOException {
        if (swept.filter(before -> before.getLogsMap().keySet().equals(all.getLogsMap().keySet()))
                        .isPresent()
                || !node.catalogue().isInUse()) {
            return;
        }
        DurableFiles.createDirectories(ReplicaFiles.root(node.data()));
        ReplicaFiles.ids(node.data()).stream()
                .filter(id -> Assignments.origin(id) == all.getOrigin())
                .forEach(this::keep);
        swept = Optional.of(all);
    }

    /// This node's replica of `partition`, if it is open.
    Optional<Replica> open(LogState partition) {
        return Optional.ofNullable(replicas.get(partition.getId()))
                .flatMap(ReplicaLifecycle::open)
                .filter(replica -> replica.group().equals(Assignments.group(partition)));
    }

    /// Whether the node's catalogue has been current at some time since the node's start.
    boolean isCurrent() {
        return isCurrent;
    }

    NodeReport report(boolean isDetailed) {
        NodeReport.Builder report =
                NodeReport.newBuilder()
                        .setRoomBytes(node.disk().room())
                        .setFormat(ClusterFormat.OWN)
                        .putAllKnownFormats(node.reports().formats())
                        .setMaxCopies(node.maxReplicas())
                        .setZone(node.zone())
                        .putAllKnownZones(node.reports().zones())
                        .setIsDraining(node.isDraining().get())
                        .setIsMarkedDraining(
                                NodeEntries.isDraining(node.registry().known(), node.name()))
                        .setIsStopping(isStopping)
                        .setIsOpening(node.opening().hasQueuedThreads())
                        .setPlacement(node.catalogue().state().getPlacement())
                        .setRegistryRevision(node.registry().known().getRevision())
                        .setKafkaAddr(node.kafkaAddress().get());
        node.reports().commonConfig().addTo(report);
        if (isDetailed) {
            report.setSpareBytes(node.disk().spare());
        }
        for (LogState partition : node.catalogue().state().getLogsMap().values()) {
            ReplicaLifecycle replica = replicas.get(partition.getId());
            if (replica != null) {
                report.putCopies(
                        replica.open()
                                .map(Replica::group)
                                .orElseGet(() -> Assignments.group(partition)),
                        replica.report(isDetailed));
            }
        }
        return report.build();
    }

    /// Transfers the leadership of all partitions, and does not take it back. The replicas stay,
    /// unless the node leaves the cluster.
    void handOver(boolean isForGood) {
        isStopping = true;
        List<CompletableFuture<Void>> transfers = new ArrayList<>();
        for (LogState partition : node.catalogue().state().getLogsMap().values()) {
            open(partition)
                    .ifPresent(replica -> transfers.add(replica.controller().handOver(partition)));
        }
        try {
            Deadline.after(HAND_OVER)
                    .await(CompletableFuture.allOf(transfers.toArray(CompletableFuture[]::new)));
        } catch (CommitLogException failure) {
            logger.warn("not all partitions have another leader yet: {}", failure.getMessage());
        }
        if (isCurrent && isForGood) {
            reassignments.leave();
        }
    }

    /// Closes all replicas in parallel, and abandons a replica that hangs. A pass that outlasts
    /// this call opens no replica.
    void close() {
        synchronized (this) {
            isClosed = true;
        }
        Deadline deadline = Deadline.after(CLOSE);
        List<Thread> closing = replicas.values().stream().flatMap(ReplicaLifecycle::close).toList();
        try {
            for (Thread thread : closing) {
                var _ = thread.join(Duration.ofNanos(deadline.remainingNanos()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
