package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.named.v1.CopyReport;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;
import proglog.named.v1.NodeReport;

final class PartitionActivityTest {

    private static final long HOUR = Duration.ofHours(1).toNanos();
    private static final LogState PARTITION =
            LogState.newBuilder()
                    .setName("orders")
                    .addCopies(
                            CopyState.newBuilder()
                                    .setNode("a")
                                    .setPhase(CopyState.Phase.PHASE_VOTER))
                    .build();

    private final PartitionActivity activity = new PartitionActivity();
    private int judged;

    private PartitionActivity.Health health(boolean isOpen, List<?> cluster) {
        NodeReport report =
                NodeReport.newBuilder()
                        .putCopies(
                                Assignments.group(PARTITION),
                                CopyReport.newBuilder().setIsOpen(isOpen).build())
                        .build();
        ReplicaSet replicas = new ReplicaSet(PARTITION, _ -> Optional.of(report));
        return activity.health(
                replicas,
                cluster,
                () -> {
                    judged++;
                    return new Risks(replicas, List.of("a"), Map.of());
                });
    }

    @Test
    void aPartitionIsJudgedAgainOnlyAfterAChange() {
        assertThat(health(true, List.of()).isSound()).isTrue();
        assertThat(health(true, List.of()).isSound()).isTrue();
        assertThat(judged).isOne();

        assertThat(health(false, List.of()).missing()).isOne();
        assertThat(health(false, List.of("another node")).missing()).isOne();
        assertThat(judged).isEqualTo(3);
    }

    @Test
    void aReplicaIsBusyForSomeMinutesAfterItsProgress() {
        assertThat(activity.isBusy(1, false, 0)).isFalse();
        assertThat(activity.isBusy(2, false, 1)).isTrue();
        assertThat(activity.isBusy(2, false, 2)).isTrue();
        assertThat(activity.isBusy(2, true, HOUR)).isFalse();
        assertThat(new PartitionActivity().isBusy(1, true, 0)).isTrue();
    }

    @Test
    void anIdleReplicaIsMeasuredOnce() {
        assertThat(activity.isBusy(1, false, 0)).isFalse();
        assertThat(activity.idleBytes(() -> 10)).isEqualTo(10);
        assertThat(activity.idleBytes(() -> 20)).isEqualTo(10);

        assertThat(activity.isBusy(2, false, 1)).isTrue();
        assertThat(activity.idleBytes(() -> 30)).isEqualTo(30);
    }
}
