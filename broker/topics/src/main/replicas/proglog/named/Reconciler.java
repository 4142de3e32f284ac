package proglog.named;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.BackgroundFailures;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.LogState;
import proglog.named.v1.NodeReport;
import proglog.named.v1.ReportRequest;
import proglog.storage.DurableFiles;

/// The thread that reconciles the replicas of this node. It looks at a replica after each event on
/// the [Agenda], and twice a second while the replica is awake. Without partitions and Kafka's port
/// it only waits. Thread-safe.
final class Reconciler {

    private static final Logger logger = LoggerFactory.getLogger(Reconciler.class);
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final Duration ELECTION_PERIOD = Duration.ofMillis(50);
    private static final Duration ELECTIONS = Duration.ofSeconds(3);
    private static final Duration HAND_OVER = Duration.ofSeconds(2);
    private static final Duration CLOSE = Duration.ofSeconds(5);

    private final ReplicaContext node;
    private final Agenda agenda;
    private final Map<Long, ReplicaLifecycle> replicas = new ConcurrentHashMap<>(); // by id
    private final OwnReport report;
    private final Reassignments reassignments;
    private final Registration registration;
    private volatile boolean isCurrent; // only ever becomes true
    private boolean isClosed; // guarded by this
    // By its thread.
    private final AssignedPartitions assigned;
    private final ReconcileQueue queue = new ReconcileQueue(Batching.MAX_PAUSE);
    private final Batching batching;
    private final Set<Long> leaderless = new HashSet<>(); // or not open yet
    private final Set<Long> inLine = new HashSet<>(); // that wait for their turn as candidates
    private Deadline tick = Deadline.after(Duration.ZERO);
    private Deadline electionTick = Deadline.after(Duration.ZERO);
    private Deadline elections = Deadline.after(Duration.ZERO); // until then some have just begun
    private List<ClusterNode> nodes = List.of();
    private CatalogueState all = CatalogueState.getDefaultInstance();
    private List<String> advised = List.of();
    private boolean hasSwept;

    /// @param replaceAfter the setting of that name
    Reconciler(ReplicaContext node, Duration replaceAfter) {
        this.node = node;
        this.agenda = node.agenda();
        this.assigned = new AssignedPartitions(node.name());
        this.batching = new Batching(node.lanes()::areStartingReplicas);
        this.report = new OwnReport(node, replicas);
        this.reassignments = new Reassignments(node, replaceAfter);
        this.registration = new Registration(node);
        node.reports().listen(agenda);
    }

    Registration registration() {
        return registration;
    }

    /// The thread's main loop.
    void run() throws InterruptedException {
        while (true) {
            while (isCurrent && node.isIdle() && queue.isEmpty()) {
                var _ = agenda.await(Duration.ofDays(1));
            }
            try {
                look();
            } catch (IOException | RuntimeException failure) {
                BackgroundFailures.report("logs", failure);
                agenda.addAll();
                Thread.sleep(Batching.MAX_PAUSE);
            }
            if (queue.isEmpty()) {
                Thread.sleep(batching.pause(leaderless.size()));
            }
            Deadline next = isElecting() ? electionTick : tick;
            var _ = agenda.await(Duration.ofNanos(queue.isEmpty() ? next.remainingNanos() : 0));
        }
    }

    private boolean isElecting() {
        return !inLine.isEmpty() || (!leaderless.isEmpty() && !elections.hasPassed());
    }

    /// One pass over the replicas that are due. For the thread of [#run].
    void look() throws IOException {
        boolean isTick = tick.hasPassed();
        boolean isElectionTick = isElecting() && electionTick.hasPassed();
        tick = isTick ? Deadline.after(PERIOD) : tick;
        electionTick = isElectionTick ? Deadline.after(ELECTION_PERIOD) : electionTick;
        // A node of an earlier version announces no change.
        if (!node.isIdle() && (isTick || (isElectionTick && !node.reports().allAnnounce()))) {
            node.reports().poll();
        }
        awaitCatalogue();
        if (isTick) {
            agenda.alarmed().forEach(id -> open(id).ifPresent(replica -> replica.rest().onAlarm()));
            node.lanes().advance();
        }
        Agenda.Due due = agenda.take();
        Set<Long> ids = changes(due);
        ids.addAll(isTick ? agenda.awake() : isElectionTick ? inLine : Set.of());

        int before = leaderless.size();
        queue.runPass(ids, this::isInUse, this::attempt, () -> agenda.done(due));

        if (leaderless.size() != before) {
            report.countLeaderless(leaderless.size());
        }
        if (batching.takeNews(leaderless.size())) {
            node.reports().announce();
        }
        if (isTick || !BrokerIds.areStored(all.getRegistry()) || due.haveAllChanged()) {
            registration.look(all);
        }
        if (isTick || due.haveAllChanged()) {
            reassignments.look(all);
        }
        sweep();
    }

    private boolean isInUse(long id) {
        return assigned.find(id).map(node::urgency).equals(Optional.of(Urgency.IN_USE));
    }

    private void attempt(long id) {
        try {
            if (look(id)) {
                batching.addNews(isInUse(id));
            }
        } catch (RuntimeException failure) { // it must not keep the others waiting
            BackgroundFailures.report("logs", failure);
            agenda.awake().add(id);
        }
    }

    // After a start the node replays old commands. Acting on those would delete files.
    private void awaitCatalogue() {
        if (!isCurrent) {
            var _ = node.editor().current(Deadline.after(Duration.ofSeconds(2)));
            if (!node.isIdle()) {
                node.reports().poll(); // the list of nodes is current, too
            }
            isCurrent = true;
        }
    }

    // The partitions that events and the catalogue's changes concern.
    private Set<Long> changes(Agenda.Due due) {
        int format = all.getFormat();
        AgeClock clock = AgeClock.of(all);
        List<ClusterNode> before = nodes;
        all = node.catalogue().state();
        nodes = node.reports().nodes();
        logSharedIds();
        Set<Long> ids = due.changed();
        for (long id : assigned.update(all)) {
            keep(id);
            ids.add(id);
        }
        if (due.haveAllChanged()
                || format != all.getFormat()
                || !clock.equals(AgeClock.of(all))
                || !nodes.equals(before)) {
            ids.addAll(replicas.keySet());
        }
        return ids;
    }

    private void logSharedIds() {
        List<String> advice = node.catalogue().sharedIds().advice();
        advice.stream().filter(line -> !advised.contains(line)).forEach(logger::error);
        advised = advice;
    }

    // Returns whether other nodes should hear of the replica at once.
    private boolean look(long id) {
        Optional<LogState> partition = assigned.find(id);
        replicas.computeIfPresent(id, (_, was) -> was.isDeleted() ? null : was);
        partition.ifPresent(_ -> keep(id));
        ReplicaLifecycle replica = replicas.get(id);
        if (replica == null) {
            agenda.forget(id);
            leaderless.remove(id);
            inLine.remove(id);
            return report.update(id, Optional.empty());
        }
        if (!replica.look(partition, leaderless.size())) {
            agenda.awake().add(id);
        }
        Optional<VoterController> controller = replica.open().map(Replica::controller);
        if (!controller.map(VoterController::isOrphaned).orElse(true)) {
            leaderless.remove(id);
        } else if (leaderless.add(id)) {
            elections = Deadline.after(ELECTIONS);
        }
        var _ =
                controller.filter(VoterController::isInLine).isPresent()
                        ? inLine.add(id)
                        : inLine.remove(id);
        return report.update(
                id, replica.open().map(Replica::group).or(() -> partition.map(Assignments::group)));
    }

    private synchronized void keep(long id) {
        if (!isClosed) {
            replicas.computeIfAbsent(id, _ -> new ReplicaLifecycle(node, id));
        }
    }

    // Finds the files of partitions that were deleted or moved while this node was down.
    private void sweep() throws IOException {
        if (hasSwept || all.getPlacement() == 0) {
            return;
        }
        DurableFiles.createDirectories(ReplicaFiles.root(node.data()));
        for (long id : ReplicaFiles.ids(node.data())) {
            if (PartitionIds.isOwn(all, PartitionIds.origin(id)) && assigned.find(id).isEmpty()) {
                keep(id);
                agenda.add(id);
            }
        }
        hasSwept = true;
    }

    /// The replicas that are open.
    List<Replica> replicas() {
        return replicas.values().stream().flatMap(replica -> replica.open().stream()).toList();
    }

    /// The open replicas that do not rest.
    List<Replica> awake() {
        return agenda.awake().stream().flatMap(id -> open(id).stream()).toList();
    }

    /// This node's replica of `partition`, if it is open.
    Optional<Replica> open(LogState partition) {
        return open(partition.getId())
                .filter(replica -> replica.isOf(partition))
                .filter(_ -> !node.catalogue().sharedIds().isShared(partition.getId()));
    }

    private Optional<Replica> open(long id) {
        return Optional.ofNullable(replicas.get(id)).flatMap(ReplicaLifecycle::open);
    }

    /// Whether the node's catalogue has been current at some time since the node's start.
    boolean isCurrent() {
        return isCurrent;
    }

    NodeReport report(ReportRequest request) {
        return report.report(request);
    }

    /// Transfers the leadership of the partitions, first of those in use, and does not take it
    /// back. The replicas stay, unless the node leaves the cluster.
    void handOver(boolean isForGood) {
        report.stop();
        node.reports().announce();
        Map<Boolean, List<Replica>> resting =
                replicas().stream().collect(Collectors.partitioningBy(Replica::isResting));
        CompletableFuture<?>[] transfers =
                Stream.of(false, true)
                        .flatMap(rests -> resting.getOrDefault(rests, List.of()).stream())
                        .map(replica -> replica.controller().handOver(replica.state()))
                        .toArray(CompletableFuture<?>[]::new);
        try {
            Deadline.after(HAND_OVER).await(CompletableFuture.allOf(transfers));
        } catch (CommitLogException failure) {
            logger.warn("not all partitions have another leader yet: {}", failure.getMessage());
        }
        if (isCurrent && isForGood) {
            reassignments.leave();
        }
    }

    /// Closes the replicas, and abandons those that are left after some seconds. A pass that
    /// outlasts this call opens no replica.
    void close() {
        synchronized (this) {
            isClosed = true;
        }
        // With hundreds of busy threads, the process would take many seconds to exit.
        Lane closing = new Lane("log-close", 16, Duration.ofSeconds(3));
        CompletableFuture<Void> closed =
                CompletableFuture.allOf(
                        replicas.values().stream()
                                .map(replica -> replica.close(closing))
                                .toArray(CompletableFuture<?>[]::new));
        var _ =
                Deadline.after(CLOSE)
                        .poll(
                                Duration.ofMillis(5),
                                () -> {
                                    closing.advance();
                                    return closed.isDone();
                                });
    }
}
