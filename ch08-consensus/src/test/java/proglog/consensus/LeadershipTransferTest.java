package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;
import proglog.LoggedLines;
import proglog.OutcomeUnknownException;

/// Which voter takes over when the node `a` stops.
final class LeadershipTransferTest {

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);
    private static final CompletableFuture<Void> NOT_NOW =
            CompletableFuture.failedFuture(new LogUnavailableException("not now"));
    private static final CompletableFuture<Void> UNKNOWN =
            CompletableFuture.failedFuture(new OutcomeUnknownException("no answer"));

    @Test
    void theVoterWithTheLeastLagTakesOver() {
        try (var consensus = ReportedConsensus.open(_ -> DONE);
                LoggedLines logged = LoggedLines.of(LeadershipTransfer.class.getName())) {
            consensus.lead(Map.of("a", 0L, "b", 7L, "c", 3L));

            LeadershipTransfer.of(consensus, "a");

            assertThat(consensus.successors()).containsExactly("c");
            assertThat(logged.lines()).containsExactly("INFO transferred leadership to c");
        }
    }

    @Test
    void aFollowerTransfersNothing() {
        try (var consensus = ReportedConsensus.open(_ -> DONE)) {
            consensus.report(
                    ReportedConsensus.stats(ConsensusStats.Role.FOLLOWER, Map.of("b", 0L)));

            LeadershipTransfer.of(consensus, "a");

            assertThat(consensus.successors()).isEmpty();
        }
    }

    @Test
    void aSingleNodeTransfersNothing() {
        try (var consensus = ReportedConsensus.open(_ -> DONE)) {
            consensus.lead(Map.of("a", 0L));

            LeadershipTransfer.of(consensus, "a");

            assertThat(consensus.successors()).isEmpty();
        }
    }

    @Test
    void aVoterThatCannotTakeOverIsTriedAgainAfterTheOthers() {
        Iterator<CompletableFuture<Void>> answers = List.of(NOT_NOW, NOT_NOW, DONE).iterator();
        try (var consensus = ReportedConsensus.open(_ -> answers.next())) {
            consensus.lead(Map.of("b", 7L, "c", 3L));

            LeadershipTransfer.of(consensus, "a");

            assertThat(consensus.successors()).containsExactly("c", "b", "c");
        }
    }

    @Test
    void stopsAfterAnUnknownOutcome() {
        try (var consensus = ReportedConsensus.open(_ -> UNKNOWN);
                LoggedLines logged = LoggedLines.of(LeadershipTransfer.class.getName())) {
            consensus.lead(Map.of("b", 7L, "c", 3L));

            LeadershipTransfer.of(consensus, "a");

            assertThat(consensus.successors()).containsExactly("c");
            assertThat(logged.lines())
                    .containsExactly("WARN could not transfer leadership to c: no answer");
        }
    }

    @Test
    void anInterruptedThreadTriesOnce() {
        try (var consensus =
                ReportedConsensus.open(_ -> {
                    Thread.currentThread().interrupt();
                    return NOT_NOW;
                })) {
            consensus.lead(Map.of("b", 7L, "c", 3L));

            LeadershipTransfer.of(consensus, "a");

            assertThat(Thread.interrupted()).isTrue();
            assertThat(consensus.successors()).hasSize(1);
        }
    }
}
