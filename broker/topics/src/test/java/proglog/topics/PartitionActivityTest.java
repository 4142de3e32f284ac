package proglog.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.cluster.Risks;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaReport;

final class PartitionActivityTest {

    private static final long HOUR = Duration.ofHours(1).toNanos();
    private static final PartitionEntry PARTITION =
            PartitionEntry.newBuilder()
                    .setName("orders")
                    .addReplicas(
                            ReplicaEntry.newBuilder()
                                    .setNode("a")
                                    .setPhase(ReplicaEntry.Phase.PHASE_VOTER))
                    .build();

    private final PartitionActivity activity = new PartitionActivity();
    private int judged;

    private PartitionActivity.Health health(boolean isOpen, List<?> cluster) {
        NodeReport report =
                NodeReport.newBuilder()
                        .putReplicas(
                                Assignments.group(PARTITION),
                                ReplicaReport.newBuilder().setIsOpen(isOpen).build())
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
