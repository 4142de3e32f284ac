package proglog.topics.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// The replicas of one partition, as their nodes report them. Kafka's ISR, the description of a
/// partition, the metrics and readiness all judge a replica here.
///
/// @param reports by the name of the node; empty for a node that does not respond
/// @param group the name of the partition's Raft group
public record ReplicaSet(
        PartitionEntry partition, Function<String, Optional<NodeReport>> reports, String group) {

    /// The problem of a voter that leaves, and so does not replace its lost files.
    public static final String LOST_FILES = "it has lost its files, and is leaving";

    /// How the problem of a seed without a log begins.
    public static final String NO_FILES = "the replica has no files";

    private static final Comparator<ReplicaReport> FOREMOST =
            Comparator.<ReplicaReport>comparingLong(one -> one.getLeads() ? one.getTerm() : -1)
                    .thenComparingLong(ReplicaReport::getNext);

    public ReplicaSet(PartitionEntry partition, Function<String, Optional<NodeReport>> reports) {
        this(partition, reports, Assignments.group(partition));
    }

    /// What `node` says about its replica; nothing is set if it says nothing.
    public ReplicaReport report(String node) {
        return reports.apply(node)
                .map(said -> said.getReplicasOrDefault(group, ReplicaReport.getDefaultInstance()))
                .orElse(ReplicaReport.getDefaultInstance());
    }

    private Stream<ReplicaEntry> voters() {
        return partition.getReplicasList().stream().filter(Assignments::votes);
    }

    private Stream<ReplicaReport> all() {
        return partition.getReplicasList().stream().map(replica -> report(replica.getNode()));
    }

    /// All that a judgement of these replicas depends on, besides [Risks#basis]. It is equal for as
    /// long as none of that changes.
    public List<?> basis() {
        return List.of(partition, all().toList());
    }

    public boolean hasLeader() {
        return all().anyMatch(ReplicaReport::getLeads);
    }

    /// The node that says it leads, in the highest term.
    public Optional<PartitionLeader> leader() {
        return partition.getReplicasList().stream()
                .map(ReplicaEntry::getNode)
                .flatMap(node ->
                        Stream.of(report(node))
                                .filter(ReplicaReport::getLeads)
                                .map(its -> new PartitionLeader(node, its.getTerm())))
                .max(Comparator.comparingLong(PartitionLeader::term));
    }

    /// The report that speaks for the partition: the leader's, or else the longest replica's.
    ReplicaReport foremost() {
        return all().filter(ReplicaReport::getIsOpen)
                .max(FOREMOST)
                .orElse(ReplicaReport.getDefaultInstance());
    }

    /// The partition's leader, offsets and size. Only detailed reports have the size.
    public LogInfo.Builder figures() {
        ReplicaReport report = foremost();
        LogInfo.Builder info =
                LogInfo.newBuilder()
                        .setLeader(leader().map(PartitionLeader::name).orElse(""))
                        .setFirst(report.getFirst())
                        .setNext(report.getNext())
                        .setMarkers(report.getMarkers())
                        .setBytes(report.getBytes());
        return report.hasCommittedEnd() ? info.setCommittedEnd(report.getCommittedEnd()) : info;
    }

    /// The offset after the partition's last record.
    public long end() {
        return foremost().getNext();
    }

    /// Whether the replica on `node` is not in sync by its own account, and lacks records.
    public boolean lags(String node) {
        ReplicaReport own = report(node);
        return own.getIsBehind() && own.getNext() < end();
    }

    /// The nodes whose replicas vote, work and do not lag.
    public List<String> inSync() {
        return voters().map(ReplicaEntry::getNode)
                .filter(node -> isFit(node) && !lags(node))
                .toList();
    }

    /// How many more replicas should be in sync. During a move, the replica that leaves stands in
    /// for the one that joins. Once both vote, a majority is three of four, and all four count.
    public int missing() {
        int wanted = Math.max(Assignments.staying(partition).size(), (int) voters().count());
        return wanted - inSync().size();
    }

    /// Whether the replica on `node` is in sync, and fewer than three others are.
    public boolean reliesOn(String node) {
        List<String> inSync = inSync();
        return inSync.contains(node) && inSync.size() <= Assignments.REPLICATION_FACTOR;
    }

    /// Whether the replica on `node` is open and has no problem.
    public boolean works(String node) {
        return report(node).getIsOpen() && report(node).getProblem().isEmpty();
    }

    /// Whether the replica on `node` could lead, and its node is not about to stop.
    public boolean isFit(String node) {
        return works(node) && reports.apply(node).filter(NodeReport::getIsStopping).isEmpty();
    }

    /// The nodes to which `leader` may transfer the leadership, the preferred leader first.
    public List<String> successors(String leader) {
        return voters().filter(replica -> !replica.getIsLeaving())
                .map(ReplicaEntry::getNode)
                .filter(node -> !node.equals(leader) && isFit(node))
                .toList();
    }

    /// Whether a replica can delete no more segments until the leader appends an entry.
    public boolean needEntry() {
        return all().anyMatch(ReplicaReport::getNeedsEntry);
    }

    /// `nodes` in the order in which their replicas should become candidates: a replica that lacks
    /// entries would not be elected.
    public List<String> longestFirst(List<String> nodes) {
        return nodes.stream()
                .sorted(Comparator.comparingLong(node -> -report(node).getLastIndex()))
                .toList();
    }

    /// Whether the preferred leader could lead, and the nodes have time for that. While one of them
    /// recovers its replicas, transfers of leadership would only delay it.
    public boolean isPreferredLeaderSettled() {
        return isFit(partition.getReplicas(0).getNode())
                && Assignments.nodes(partition).stream()
                        .flatMap(node -> reports.apply(node).stream())
                        .noneMatch(NodeReport::getIsOpening);
    }

    /// How far the replica on `node` has got, in words for an operator.
    public String progress(String node) {
        return "it is catching up, at offset %s of %s".formatted(report(node).getNext(), end());
    }

    /// Whether a majority of the voters would work without the replica on `node`.
    public boolean hasMajorityWithout(String node) {
        return 2 * workingVotersBesides(node) > voters().count();
    }

    /// Whether a majority of the remaining voters works once the replica on `node` is removed.
    public boolean hasMajorityAfterRemoving(String node) {
        return 2 * workingVotersBesides(node)
                > voters().filter(replica -> !replica.getNode().equals(node)).count();
    }

    /// Whether `node` reaches no majority of the voters, because their nodes have fallen silent.
    ///
    /// @param isSilent whether a node without a report has not responded for some time
    public boolean isCutOff(String node, Predicate<String> isSilent) {
        long silent =
                voters().map(ReplicaEntry::getNode)
                        .filter(other -> !other.equals(node) && reports.apply(other).isEmpty())
                        .filter(isSilent)
                        .count();
        return silent > 0 && 2 * silent >= voters().count();
    }

    private long workingVotersBesides(String node) {
        return voters().map(ReplicaEntry::getNode)
                .filter(other -> !other.equals(node) && works(other))
                .count();
    }

    /// Whether the partition has no leader and cannot elect one, because too few of its voters
    /// work. It is false during an election, and while anything is unknown about a voter.
    ///
    /// @param isLost whether a node that does not respond is known to be down
    /// @param hasMoved whether Raft knows most voters at addresses that no node has
    public boolean isStranded(Predicate<String> isLost, boolean hasMoved) {
        boolean isKnown =
                opening().isEmpty()
                        && electors()
                                .filter(node -> reports.apply(node).isEmpty())
                                .allMatch(isLost);
        // A replica that has lost its files still counts in Raft's configuration.
        long members = Math.max(voters().count(), Assignments.staying(partition).size());
        long working = voters().map(ReplicaEntry::getNode).filter(this::works).count();
        return isKnown && !hasLeader() && (hasMoved || 2 * working <= members);
    }

    private Stream<String> electors() {
        return partition.getReplicasList().stream()
                .filter(one -> Assignments.votes(one) || one.getPhase() == Phase.PHASE_SEED)
                .map(ReplicaEntry::getNode);
    }

    /// The nodes that are up, and are about to open a voter.
    public List<String> opening() {
        return electors()
                .filter(node -> reports.apply(node).isPresent())
                .filter(node -> !report(node).getIsOpen() && report(node).getProblem().isEmpty())
                .toList();
    }

    /// Whether the partition has no leader, and the open replicas may be too few to elect one. Any
    /// closed replica may still count in Raft's configuration, whatever its phase is.
    public boolean needsRecovery() {
        long closed = all().filter(one -> !one.getIsOpen()).count();
        long open = voters().filter(one -> report(one.getNode()).getIsOpen()).count();
        return open <= closed && !hasLeader() && opening().isEmpty();
    }

    /// Whether the replica on `node` says that its files are gone.
    public boolean hasNoFiles(String node) {
        String problem = report(node).getProblem();
        return problem.equals(LOST_FILES) || problem.startsWith(NO_FILES);
    }
}
