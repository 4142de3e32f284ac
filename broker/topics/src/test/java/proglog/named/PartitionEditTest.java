package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.Claim;
import proglog.named.v1.CopyState;
import proglog.named.v1.CopyState.Phase;
import proglog.named.v1.LogState;

final class PartitionEditTest {

    private static final LogState PARTITION =
            LogState.newBuilder()
                    .setName("orders")
                    .setId(1)
                    .addCopies(founder("a", 0))
                    .addCopies(founder("b", 0))
                    .build();

    private static CopyState founder(String node, long ticket) {
        return CopyState.newBuilder()
                .setNode(node)
                .setPhase(Phase.PHASE_FOUNDER)
                .setTicket(ticket)
                .build();
    }

    private static Claim claim(String node, long former, long ticket) {
        return PartitionEdit.claim(PARTITION, founder(node, former), ticket);
    }

    private static List<CopyState> after(Claim... claims) {
        CatalogueState all = CatalogueState.newBuilder().putLogs("orders", PARTITION).build();
        return PartitionEdit.after(all, Stream.of(claims).map(PartitionEdit::of).toList())
                .getLogsOrThrow("orders")
                .getCopiesList();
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
        LogState former = PARTITION.toBuilder().setId(2).build();

        assertThat(after(PartitionEdit.claim(former, founder("a", 0), 7)))
                .isEqualTo(PARTITION.getCopiesList());
    }
}
