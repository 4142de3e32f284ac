package proglog.topics.replicas;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.Descriptions;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.decisions.ReplicaStatus;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// Passes while the partitions can rely on this node, so that another node may be stopped: each of
/// its replicas votes, works and has caught up. Thread-safe.
///
/// Two kinds of replica are not waited for. A replica that a creation or a move brings to a ready
/// node replaces nothing that the partition has relied on. A replica whose partition cannot elect a
/// leader would never catch up; the note names that partition.
public final class Readiness {

    private static final Duration NEW_PARTITION = Duration.ofMinutes(1);
    private static final Duration SIZES = Duration.ofSeconds(2);
    private static final Duration RESULT = Duration.ofSeconds(1);
    private static final int MANY = 100; // partitions that a check has to look at
    private static final int DETAILED = 5; // partitions in a problem; the others are counted

    private final ReplicaContext node;
    private final Reconciler reconciler;
    private final NodeStatuses reports;
    // Guarded by this. The generation of each partition, by its id, in which the node had or was
    // due a replica, or one has caught up.
    private final Map<Long, Integer> reliedOn = new HashMap<>();
    private boolean hasPassed; // guarded by this, as the next four
    private Optional<String> result = Optional.empty();
    private Deadline resultExpires = Deadline.after(Duration.ZERO);
    private Descriptions sizes = new Descriptions(Map.of());
    private Deadline sizesExpire = Deadline.after(Duration.ZERO);
    private volatile String note = "";

    public Readiness(ReplicaContext node, Reconciler reconciler) {
        this.node = node;
        this.reconciler = reconciler;
        this.reports = node.reports();
    }

    /// Why the node is not ready; empty if it is. While hundreds of partitions recover, a check
    /// takes long. Its result then holds for a second, so that probes do not delay the recovery.
    public synchronized Optional<String> problem() {
        if (resultExpires.hasPassed()) {
            result = check();
        }
        return result;
    }

    private Optional<String> check() {
        if (!reconciler.isCurrent()) {
            return reconciler
                    .formatObstacle()
                    .or(() -> Optional.of("this node has not loaded the catalogue yet"));
        }
        CatalogueState all = node.catalogue().state();
        List<String> waiting = new ArrayList<>();
        List<String> stranded = new ArrayList<>();
        List<String> dependent = new ArrayList<>();
        Set<Long> held = new HashSet<>();
        boolean areFresh = reports.areFresh();
        List<PartitionEntry> suspects = suspects(all, held, areFresh);
        for (PartitionEntry partition : suspects) {
            Optional<ReplicaEntry> own = Assignments.on(partition, node.name());
            ReplicaSet replicas = reports.replicas(partition);

            Optional<String> reason =
                    own.isPresent() ? reason(replicas, own.get()) : awaitedTopUp(all, partition);
            if (ClusterFormat.isTooNew(replicas.report(node.name()).getProblem())) {
                waiting.add(
                        partition.getName()
                                + ": a later version has written it; upgrade this node");
            } else if (node.catalogue().sharedIds().isShared(partition.getId())
                    || (areFresh && isStranded(replicas, own))) {
                stranded.add(partition.getName());
            } else if (reason.isPresent()) {
                waiting.add("%s: %s".formatted(partition.getName(), reason.get()));
            } else if (own.filter(Assignments::votes).isPresent() && dependsOnThisNode(replicas)) {
                dependent.add(partition.getName());
            }
        }
        reliedOn.keySet().retainAll(held);
        hasPassed |= waiting.isEmpty();
        note = note(stranded, dependent);
        resultExpires = Deadline.after(suspects.size() > MANY ? RESULT : Duration.ZERO);
        return waiting.isEmpty() ? Optional.empty() : Optional.of(summary(waiting));
    }

    // The partitions about which there may be something to say. A replica is quiescent only when it
    // votes, has caught up and has a leader.
    private List<PartitionEntry> suspects(CatalogueState all, Set<Long> held, boolean areFresh) {
        List<PartitionEntry> suspects = new ArrayList<>();
        for (PartitionEntry partition : all.getPartitionsMap().values()) {
            Optional<Replica> open = reconciler.open(partition);
            if (open.isPresent() || Assignments.on(partition, node.name()).isPresent()) {
                held.add(partition.getId());
            }
            if (open.isPresent()
                    && status(partition).filter(ReplicaStatus::hasAllPeers).isPresent()
                    && areFresh) {
                reliedOn.put(partition.getId(), partition.getGeneration());
            } else {
                suspects.add(partition);
            }
        }
        suspects.sort(Comparator.comparing(PartitionEntry::getName, PartitionNames.ORDER));
        return suspects;
    }

    private Optional<ReplicaStatus> status(PartitionEntry partition) {
        return node.link().status(partition.getId());
    }

    private Optional<String> reason(ReplicaSet replicas, ReplicaEntry own) {
        PartitionEntry partition = replicas.partition();
        if (own.getIsLeaving() && !Assignments.votes(own)) {
            return Optional.empty();
        }
        Optional<String> reason = lack(replicas, own);
        if (!hasPassed || reason.isEmpty()) {
            reliedOn.put(partition.getId(), partition.getGeneration());
        }
        return reason.filter(_ ->
                reliedOn.getOrDefault(partition.getId(), -1) == partition.getGeneration()
                        || !isArriving(partition, own));
    }

    // The founder of an older partition has missed records: its node was paused or partitioned. A
    // partition that is topped up has too few replicas without the new one.
    private static boolean isArriving(PartitionEntry partition, ReplicaEntry own) {
        return own.getPhase() == Phase.PHASE_FOUNDER
                ? System.currentTimeMillis() - partition.getCreatedMillis()
                        < NEW_PARTITION.toMillis()
                : Assignments.votes(own)
                        || partition.getReplicasList().stream()
                                .anyMatch(ReplicaEntry::getIsLeaving);
    }

    private Optional<String> lack(ReplicaSet replicas, ReplicaEntry own) {
        Optional<ReplicaStatus> open =
                reconciler.open(replicas.partition()).flatMap(_ -> status(replicas.partition()));
        ReplicaReport report = replicas.report(node.name());
        // The check `disk` reports an obstacle of the whole node.
        boolean isStalled =
                !replicas.works(node.name()) && node.editor().cluster().obstacle().isEmpty();
        if (open.isEmpty() || !report.getIsOpen() || isStalled) {
            return Optional.of(Descriptions.outage(own, report));
        }
        // An election, however long, leaves a replica that has caught up as good as it was.
        boolean isGood =
                node.link().isInSync(replicas.partition().getId())
                        || (open.get().sync().caughtUpAt().isPresent()
                                && reports.areFresh()
                                && !replicas.lags(node.name()));
        if (isGood && Assignments.votes(own)) {
            return Optional.empty();
        }
        return Optional.of(
                replicas.hasLeader() ? replicas.progress(node.name()) : "it waits for a leader");
    }

    // A node that joins a small cluster gets its replicas only after it has become a voter.
    private Optional<String> awaitedTopUp(CatalogueState all, PartitionEntry partition) {
        boolean isDue =
                !hasPassed
                        && partition.getReplicasCount() < Assignments.REPLICATION_FACTOR
                        && node.placement(all).hasRoom(node.name(), partition)
                        && Assignments.nodes(partition).stream().noneMatch(reports::isDown)
                        && node.placement(all).by(sizes()).fits(node.name(), partition);
        return isDue ? Optional.of("it waits to get a replica") : Optional.empty();
    }

    private Descriptions sizes() {
        if (sizesExpire.hasPassed()) {
            sizes = new Descriptions(reports.askAll());
            sizesExpire = Deadline.after(SIZES);
        }
        return sizes;
    }

    // A replica that is not a voter is itself a reason why its partition has no leader. It waits
    // for a node that is down, until that node has left the cluster.
    private boolean isStranded(ReplicaSet replicas, Optional<ReplicaEntry> own) {
        if (replicas.hasLeader()) {
            return false;
        }
        boolean lacksVote =
                own.filter(replica ->
                                !Assignments.votes(replica)
                                        && replica.getPhase() != Phase.PHASE_SEED)
                        .isPresent();
        return replicas.isStranded(
                name -> reports.isDown(name) && (!lacksVote || reports.node(name).isEmpty()),
                reconciler
                        .open(replicas.partition())
                        .filter(replica -> haveMoved(replica.voters()))
                        .isPresent());
    }

    private boolean haveMoved(List<ClusterNode> voters) {
        List<String> addresses = reports.nodes().stream().map(ClusterNode::raftAddress).toList();
        long known =
                voters.stream().map(ClusterNode::raftAddress).filter(addresses::contains).count();
        return !voters.isEmpty() && 2 * known <= voters.size();
    }

    // In a cluster of one or two, every partition depends on every node.
    private boolean dependsOnThisNode(ReplicaSet replicas) {
        return replicas.partition().getReplicasCount() >= Assignments.REPLICATION_FACTOR
                && replicas.hasLeader()
                && !replicas.hasMajorityWithout(node.name());
    }

    private static String summary(List<String> waiting) {
        return "%s of its replicas %s not ready. %s%s"
                .formatted(
                        waiting.size(),
                        waiting.size() == 1 ? "is" : "are",
                        waiting.stream().limit(DETAILED).collect(Collectors.joining("; ")),
                        waiting.size() > DETAILED ? "; ./proglog log list shows the others" : "");
    }

    private static String note(List<String> stranded, List<String> dependent) {
        List<String> parts = new ArrayList<>();
        if (!stranded.isEmpty()) {
            parts.add(
                    "not waiting for partitions that have no leader and cannot elect one (see"
                            + " ./proglog log describe): "
                            + String.join(", ", stranded));
        }
        if (!dependent.isEmpty()) {
            parts.add(
                    "partitions that lose their majority if this node stops: "
                            + String.join(", ", dependent));
        }
        return String.join("; ", parts);
    }

    /// The partitions that the last check has not waited for, and those that depend on this node.
    public String note() {
        return note;
    }
}
