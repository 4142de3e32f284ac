package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;
import proglog.grpc.LogReplacedException;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.torture.progress.GrantedTime;
import proglog.torture.progress.Patience;

/// Each check of the faults of logs and clients notices its violation.
final class OperatorChecksTest {

    @Test
    void findsRecordsThatAChangeOfRetentionHasLostOrDoubled() {
        assertThat(OperatorChecks.storedOnce("acks=0", 3, List.of(0L, 2L, 1L))).isEmpty();
        assertThat(evidence(OperatorChecks.storedOnce("acks=0", 3, List.of(0L, 1L))))
                .endsWith("1 are missing and 0 doubled");
        assertThat(evidence(OperatorChecks.storedOnce("acks=0", 3, List.of(0L, 1L, 1L, 2L))))
                .endsWith("0 are missing and 1 doubled");
        assertThat(evidence(OperatorChecks.storedOnce("acks=0", 3, List.of(0L, 1L, 1L))))
                .endsWith("1 are missing and 1 doubled");
    }

    @Test
    void findsAnInheritedRecordPositionOrCommit() {
        assertThat(OperatorChecks.inheritsNothing(0, 0, Optional.empty())).isEmpty();
        assertThat(OperatorChecks.inheritsNothing(1, 0, Optional.empty())).isPresent();
        assertThat(OperatorChecks.inheritsNothing(0, 1, Optional.empty())).isPresent();
        assertThat(OperatorChecks.inheritsNothing(0, 0, Optional.of(0L))).isPresent();
    }

    @Test
    void findsAnOldHandleThatGoesOnOrFailsOtherwise() {
        assertThat(replaced(new LogReplacedException("deleted"))).isEmpty();
        assertThat(evidence(replaced(new LogUnavailableException("closed")))).endsWith("closed");
        assertThat(
                        evidence(
                                OperatorChecks.isReplaced(
                                        "it", patience(Duration.ZERO).begin(), () -> {})))
                .isEqualTo("it gets an acknowledgement");
    }

    private static Optional<Violation> replaced(RuntimeException failure) {
        return OperatorChecks.isReplaced(
                "it",
                patience(Duration.ZERO).begin(),
                () -> {
                    throw failure;
                });
    }

    @Test
    void findsACallThatStallsOrFails() throws InterruptedException {
        Patience enough = patience(Duration.ofMinutes(1));
        Callable<?> stalls = () -> new CountDownLatch(1).await(1, TimeUnit.MINUTES);

        assertThat(OperatorChecks.inTime("promise", "it", enough, () -> 1)).isEmpty();
        assertThat(
                        evidence(
                                OperatorChecks.inTime(
                                        "promise", "it", patience(Duration.ofMillis(1)), stalls)))
                .isEqualTo("it takes more than 1 ms");
        assertThat(
                        evidence(
                                OperatorChecks.inTime(
                                        "promise",
                                        "it",
                                        enough,
                                        failing(new TimeoutException("late")))))
                .startsWith("it failed");
    }

    @Test
    void findsAClientThatGetsSomethingWithoutAPermission() throws InterruptedException {
        assertThat(OperatorChecks.getsNothing("it", List::of)).isEmpty();
        assertThat(OperatorChecks.getsNothing("it", failing(new TopicAuthorizationException("no"))))
                .isEmpty();
        assertThat(evidence(OperatorChecks.getsNothing("listing", () -> List.of("orders"))))
                .isEqualTo("listing gives it [orders]");
        assertThat(OperatorChecks.getsNothing("it", failing(new TimeoutException("late"))))
                .as("an attempt without an answer shows nothing")
                .isPresent();
    }

    @Test
    void findsAMoveThatHasNotEnded() {
        CopyInfo voter = CopyInfo.newBuilder().setRole(CopyInfo.Role.ROLE_VOTER).build();
        CopyInfo joining = CopyInfo.newBuilder().setRole(CopyInfo.Role.ROLE_JOINING).build();
        LogInfo whole =
                LogInfo.newBuilder()
                        .setLeader("n1")
                        .addAllCopies(List.of(voter, voter, voter))
                        .build();

        assertThat(PartitionOperator.isWhole(whole)).isTrue();
        assertThat(PartitionOperator.isWhole(whole.toBuilder().addCopies(joining).build()))
                .isFalse();
        assertThat(PartitionOperator.isWhole(whole.toBuilder().setCopies(0, joining).build()))
                .isFalse();
        assertThat(PartitionOperator.isWhole(whole.toBuilder().clearLeader().build())).isFalse();
    }

    private static Callable<List<String>> failing(Exception cause) {
        return () -> {
            throw new ExecutionException(cause);
        };
    }

    private static String evidence(Optional<Violation> violation) {
        return violation.orElseThrow().evidence();
    }

    private static Patience patience(Duration stall) {
        return new Patience(new GrantedTime(System::nanoTime), stall);
    }
}
