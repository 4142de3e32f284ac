package proglog.topics.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// The order in which a leader changes the voters of a partition that starts on the nodes a, b and
/// c.
final class VoterStepTest {

    private final PartitionEntry.Builder partition = PartitionEntry.newBuilder();
    private final List<ClusterNode> voters = new ArrayList<>();
    private final Set<String> down = new HashSet<>();

    VoterStepTest() {
        List.of("a", "b", "c").forEach(this::addVoter);
    }

    private void addVoter(String name) {
        partition.addReplicasBuilder().setNode(name).setPhase(Phase.PHASE_VOTER).setTicket(1);
        voters.add(node(name));
    }

    private static ClusterNode node(String name) {
        return new ClusterNode(name, name + ":1", name + ":2");
    }

    private Optional<VoterStep> next() {
        NodeReport open =
                NodeReport.newBuilder()
                        .putReplicas(
                                Assignments.group(partition.build()),
                                ReplicaReport.newBuilder().setIsOpen(true).build())
                        .build();
        var replicas =
                new ReplicaSet(
                        partition.build(),
                        name -> Optional.of(open).filter(_ -> !down.contains(name)));
        return VoterStep.next(replicas, voters, name -> Optional.of(node(name)));
    }

    @Test
    void aMoveAdmitsAndAddsTheNewReplicaBeforeItRemovesTheOldOne() {
        assertThat(next()).isEmpty();
        partition.getReplicasBuilder(2).setIsLeaving(true);
        ReplicaEntry.Builder added =
                partition.addReplicasBuilder().setNode("d").setPhase(Phase.PHASE_FENCED);
        assertThat(next()).isEmpty();

        added.setTicket(7);
        assertThat(next()).contains(new VoterStep.Admit(added.build(), node("d")));
        added.setPhase(Phase.PHASE_JOINING);
        assertThat(next()).contains(new VoterStep.Add(added.build(), node("d")));
        added.setPhase(Phase.PHASE_VOTER);
        voters.add(node("d"));
        assertThat(next()).contains(new VoterStep.Remove("c"));
    }

    @Test
    void waitsForAJoiningReplicaThatIsDownUntilItsMoveIsWithdrawn() {
        ReplicaEntry.Builder added =
                partition.addReplicasBuilder().setNode("d").setPhase(Phase.PHASE_JOINING);
        down.add("d");
        assertThat(next()).isEmpty();

        added.setIsLeaving(true);
        assertThat(next()).contains(new VoterStep.Remove("d"));
    }

    @Test
    void aRebalanceKeepsAReplicaUntilThreeOthersAreInSync() {
        addVoter("d");
        partition.getReplicasBuilder(2).setIsLeaving(true).setAwaitsSync(true);
        down.add("d");
        assertThat(next()).isEmpty();

        down.clear();
        assertThat(next()).contains(new VoterStep.Remove("c"));
        down.addAll(List.of("c", "d"));
        assertThat(next()).as("it is of no use").contains(new VoterStep.Remove("c"));
    }

    @Test
    void addsAVoterAgainUntilItsFormerAddressIsGone() {
        voters.add(new ClusterNode("b", "former:1", "former:2"));

        assertThat(next()).contains(new VoterStep.Add(partition.getReplicas(1), node("b")));
    }

    @Test
    void removesADeadVoterFirstAndNoVoterThatTheMajorityNeeds() {
        List.of("d", "e").forEach(this::addVoter);
        partition.getReplicasBuilder(0).setIsLeaving(true);
        partition.getReplicasBuilder(1).setIsLeaving(true);
        down.add("b");
        assertThat(next()).contains(new VoterStep.Remove("b"));

        down.clear();
        down.addAll(List.of("d", "e"));
        assertThat(next()).isEmpty();
    }
}
