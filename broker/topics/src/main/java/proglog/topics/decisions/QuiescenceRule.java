package proglog.topics.decisions;

import java.time.Duration;
import java.util.List;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.ReplicaReport;

/// Decides from the nodes' reports whether the replica on `node` may stop its Raft timers.
/// Immutable.
///
/// ```text
///   a follower    has applied all that its leader reports, in the leader's term   ─▶ is quiescent
///   the leader    sees every follower that is up quiescent, and a majority        ─▶ is quiescent
/// ```
///
/// The leader comes last, so no follower misses its heartbeats. The rule is checked again after
/// each change, and a replica wakes when it no longer holds: the nodes' reports take the place of
/// each partition's heartbeats. A follower that is down keeps no partition awake. One of an earlier
/// version never reports that it is quiescent, and so keeps getting heartbeats.
///
/// @param own the present state of that replica
record QuiescenceRule(ReplicaSet replicas, String node, ReplicaReport own) {

    /// How long a partition stays awake after its last entry or election. One that was only created
    /// or repaired has no client that would wake it again.
    static Duration idle(Urgency urgency) {
        return Duration.ofSeconds(urgency == Urgency.IN_USE ? 5 : 1);
    }

    boolean isAllowed() {
        return own.getProblem().isEmpty()
                && !own.getIsOrphaned()
                && !own.getIsBehind()
                && !own.getNeedsEntry()
                && isReported()
                && Assignments.voters(replicas.partition()).contains(node)
                && openPeers().stream()
                        .allMatch(other -> replicas.report(other).getTerm() <= own.getTerm())
                && (own.getLeads() ? haveFollowersSettled() : hasLeaderSettled());
    }

    // The replica's other decisions rely on its report, whose changes cause no poll.
    private boolean isReported() {
        ReplicaReport said = replicas.report(node);
        return replicas.works(node) && !said.getIsBehind() && said.getLeads() == own.getLeads();
    }

    private List<String> openPeers() {
        return Assignments.nodes(replicas.partition()).stream()
                .filter(other -> !other.equals(node) && replicas.report(other).getIsOpen())
                .toList();
    }

    private boolean hasLeaderSettled() {
        return openPeers().stream()
                .filter(other -> replicas.report(other).getLeads() && agrees(other))
                .anyMatch(leader ->
                        replicas.reports()
                                .apply(leader)
                                .filter(NodeReport::getIsStopping)
                                .isEmpty());
    }

    private boolean haveFollowersSettled() {
        List<String> followers = openPeers();
        List<String> voters = Assignments.voters(replicas.partition());
        return followers.stream()
                        .allMatch(one -> agrees(one) && replicas.report(one).getIsQuiescent())
                && 2 * (1 + followers.stream().filter(voters::contains).count()) > voters.size();
    }

    private boolean agrees(String other) {
        ReplicaReport its = replicas.report(other);
        return its.getProblem().isEmpty()
                && its.getTerm() == own.getTerm()
                && its.hasLastIndex()
                && its.getLastIndex() == own.getLastIndex();
    }
}
