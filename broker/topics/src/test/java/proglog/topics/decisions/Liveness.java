package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.SECOND;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.PartitionEntry;

/// The checks that something happens in time.
final class Liveness {

    private final SimulatedCluster cluster;
    private Map<SimulatedRaft, Long> abandoned = new HashMap<>(); // since when
    private int first; // the partition that was not whole last time

    Liveness(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /// The time that a node needs for `cost` of CPU time for each of its replicas.
    long timeFor(long cost) {
        Scenario scenario = cluster.scenario;
        double replicas = scenario.partitions() * Math.min(1, 3.0 / scenario.nodes());
        return (long) (replicas * cost / scenario.cores());
    }

    /// A replica may be quiescent without a leader, or lead without a majority, for only as long as
    /// its node needs to notice that: a call that times out, and a poll of all replicas. It may
    /// notice nothing while its actions fail.
    void requireLeaders() {
        long now = cluster.time.now();
        Map<SimulatedRaft, Long> before = abandoned;
        abandoned = new HashMap<>();
        for (SimulatedProcess process : cluster.processes().toList()) {
            for (SimulatedRaft member : process.members.values()) {
                if (process.node.failureOdds == 0
                        && (member.isQuiescent() ? !hasLeader(member) : isCutOff(member))) {
                    long since = before.getOrDefault(member, now);
                    abandoned.put(member, since);
                    requireRecent(
                            member,
                            member.isQuiescent()
                                    ? Math.min(now - since, member.quiescentNanos())
                                    : now - since);
                }
            }
        }
    }

    private void requireRecent(SimulatedRaft member, long nanos) {
        long slowness = member.process.patience(member.last().members());
        long limit = (member.isQuiescent() ? 14 * SECOND : 7 * SECOND + 4 * slowness);
        if (nanos > limit + timeFor(20 * CpuBudget.REPLICA_POLL)) {
            String what =
                    member.isQuiescent()
                            ? "%s has been quiescent for %s s without a leader that reaches a"
                                    + " majority"
                            : "%s has led for %s s although it is cut off";
            throw new Violation(member.id, what.formatted(member.process.name, nanos / SECOND));
        }
    }

    // From all other voters of the catalogue, whose reports the core goes by.
    private boolean isCutOff(SimulatedRaft member) {
        if (member.leading().isEmpty() || member.last().isMajority(member.self())) {
            return false;
        }
        List<String> voters =
                cluster.partition(member.id).map(Assignments::voters).orElse(List.of());
        return cluster.set(voters) == member.last().members()
                && voters.stream()
                        .map(cluster::index)
                        .allMatch(node ->
                                node == member.process.index
                                        || !cluster.network.connects(member.process.index, node));
    }

    /// Without faults, the preferred leader of a new partition is its first.
    void requireFirstTerms() {
        for (PartitionEntry partition : cluster.partitions()) {
            long term = cluster.leader(partition).orElseThrow().files.term;
            if (term > 1 && partition.getReplicasCount() > 1) {
                throw new Violation(
                        partition.getId(),
                        "a new partition has needed %s terms without any fault".formatted(term));
            }
        }
    }

    // A follower relies on any leader that it reaches, and a leader on a majority.
    private boolean hasLeader(SimulatedRaft member) {
        int reached = 0;
        for (SimulatedNode node : cluster.nodes) {
            SimulatedRaft other = node.member(member.id).orElse(null);
            if (other != null
                    && node.isRunning()
                    && cluster.network.connects(member.process.index, node.index)) {
                reached |= 1 << node.index;
                if (other != member && other.leading().isPresent() && member.leading().isEmpty()) {
                    return true;
                }
            }
        }
        return member.leading().isPresent() && member.last().isMajority(reached);
    }

    /// Why the cluster is not whole; empty if it is.
    ///
    /// @param mustQuiesce whether all replicas must be quiescent, too
    Optional<Violation> flaw(boolean mustQuiesce) {
        List<PartitionEntry> all = cluster.partitions();
        for (int checked = 0; checked < all.size(); checked++, first++) {
            PartitionEntry partition = all.get(first % all.size());
            Optional<String> flaw = flaw(partition, mustQuiesce);
            if (flaw.isPresent()) {
                return Optional.of(
                        new Violation(partition.getId(), Story.of(partition) + ": " + flaw.get()));
            }
        }
        return cluster.nodes.stream().flatMap(node -> leftover(node).stream()).findFirst();
    }

    private Optional<String> flaw(PartitionEntry partition, boolean mustQuiesce) {
        List<String> nodes = Assignments.nodes(partition);
        SimulatedRaft leader = cluster.leader(partition).orElse(null);
        if (leader == null) {
            return Optional.of("it has no leader");
        } else if (nodes.size() != Math.min(Assignments.REPLICATION_FACTOR, cluster.nodes.size())
                || !Assignments.voters(partition).equals(Assignments.stayingNodes(partition))
                || !Assignments.voters(partition).equals(nodes)) {
            return Optional.of("its replicas are not all voters that stay");
        } else if (leader.last().members() != cluster.set(nodes)) {
            return Optional.of("Raft's voters are " + cluster.names(leader.last().members()));
        } else if (!leader.process.name.equals(nodes.getFirst())) {
            return Optional.of(leader.process.name + " leads in place of the preferred leader");
        }
        return nodes.stream()
                .map(name -> cluster.nodes.get(cluster.index(name)))
                .flatMap(node ->
                        flaw(node, leader, mustQuiesce).map(why -> node.name + why).stream())
                .findFirst();
    }

    private Optional<String> flaw(SimulatedNode node, SimulatedRaft leader, boolean mustQuiesce) {
        SimulatedProcess process = node.process();
        SimulatedRaft member = node.member(leader.id).orElse(null);
        if (process == null || member == null) {
            return Optional.of(
                    " has no open replica"
                            + (process == null ? "" : ": " + process.life(leader.id)));
        }
        ReplicaStatus status = process.reports.status(leader.id).orElse(null);
        if (status == null || status.isOrphaned() || status.report().getIsBehind()) {
            return Optional.of(" is not in sync");
        } else if (mustQuiesce && !member.last().contains(cluster.safety.committed(leader.group))) {
            return Optional.of(" lacks committed entries");
        } else if (mustQuiesce && (!member.isQuiescent() || status.isAwake())) {
            return Optional.of(" is not quiescent");
        }
        return Optional.empty();
    }

    // Files that were set aside stay for as long as their partition does.
    private Optional<Violation> leftover(SimulatedNode node) {
        return node.disk.ids().stream()
                .filter(id ->
                        cluster.partition(id)
                                .map(partition ->
                                        Assignments.on(partition, node.name).isEmpty()
                                                && node.disk.find(id).isPresent())
                                .orElse(true))
                .findFirst()
                .map(id -> new Violation(id, node.name + " keeps the files of a former replica"));
    }
}
