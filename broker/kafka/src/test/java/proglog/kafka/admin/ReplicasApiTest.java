package proglog.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.kafka.network.Brokers;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

final class ReplicasApiTest {

    @ParameterizedTest
    @EnumSource(names = {"PHASE_FENCED", "PHASE_JOINING"})
    void listsAMoveWithItsJoiningAndLeavingReplicas(Phase phase) {
        Brokers brokers =
                new Brokers(List.of(), name -> Integer.parseInt(name.substring("node-".length())));
        PartitionEntry.Builder partition = PartitionEntry.newBuilder();
        partition.addReplicasBuilder().setNode("node-1").setPhase(Phase.PHASE_FOUNDER);
        assertThat(ReplicasApi.reassignment(partition.build(), brokers)).isEmpty();

        partition.addReplicasBuilder().setNode("node-2").setPhase(phase);
        assertThat(ReplicasApi.reassignment(partition.build(), brokers))
                .as("a replica that is rebuilt")
                .isEmpty();

        partition
                .addReplicasBuilder()
                .setNode("node-3")
                .setPhase(Phase.PHASE_VOTER)
                .setIsLeaving(true);
        var move = ReplicasApi.reassignment(partition.build(), brokers).orElseThrow();

        assertThat(move.replicas()).containsExactly(1, 2, 3);
        assertThat(move.addingReplicas()).containsExactly(2);
        assertThat(move.removingReplicas()).containsExactly(3);
    }
}
