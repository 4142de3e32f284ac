package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Claim;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

final class PartitionEditTest {

    private static final PartitionEntry PARTITION =
            PartitionEntry.newBuilder()
                    .setName("orders")
                    .setId(1)
                    .addReplicas(founder("a", 0))
                    .addReplicas(founder("b", 0))
                    .build();

    private static ReplicaEntry founder(String node, long ticket) {
        return ReplicaEntry.newBuilder()
                .setNode(node)
                .setPhase(Phase.PHASE_FOUNDER)
                .setTicket(ticket)
                .build();
    }

    private static Claim claim(String node, long former, long ticket) {
        return PartitionEdit.claim(PARTITION, founder(node, former), ticket);
    }

    private static List<ReplicaEntry> after(Claim... claims) {
        CatalogueState all = CatalogueState.newBuilder().putPartitions("orders", PARTITION).build();
        return PartitionEdit.after(all, Stream.of(claims).map(PartitionEdit::of).toList())
                .getPartitionsOrThrow("orders")
                .getReplicasList();
    }

    @Test
    void storesTheClaimsOfSeveralNodesAtOnceAndEachOnlyOnce() {
        assertThat(after(claim("a", 0, 7), claim("b", 0, 8), claim("a", 0, 7)))
                .containsExactly(founder("a", 7), founder("b", 8));
    }

    @Test
    void fencesAReplicaThatHasHadAnotherTicket() {
        assertThat(after(claim("a", 0, 7), claim("a", 7, 9)).getFirst())
                .isEqualTo(founder("a", 9).toBuilder().setPhase(Phase.PHASE_FENCED).build());
    }

    @Test
    void ignoresTheLateClaimOfFilesThatAreGone() {
        assertThat(after(claim("a", 0, 9), claim("a", 0, 7)).getFirst()).isEqualTo(founder("a", 9));
    }

    @Test
    void leavesAnotherPartitionOfTheSameNameAlone() {
        PartitionEntry former = PARTITION.toBuilder().setId(2).build();

        assertThat(after(PartitionEdit.claim(former, founder("a", 0), 7)))
                .isEqualTo(PARTITION.getReplicasList());
    }
}
