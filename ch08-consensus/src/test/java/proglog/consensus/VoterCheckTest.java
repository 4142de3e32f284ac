package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;
import proglog.observability.Health;
import proglog.observability.HealthReport;

/// A node is ready while the cluster can rely on it.
final class VoterCheckTest {

    private static final ClusterNode SELF = new ClusterNode("a", "127.0.0.1:1", "127.0.0.1:2");
    private static final ClusterNode OTHER = new ClusterNode("b", "127.0.0.1:3", "127.0.0.1:4");

    private final AtomicLong now = new AtomicLong();
    private final ScriptedConsensus<Integer> consensus = ScriptedConsensus.of(SELF);
    private final VoterCheck check = new VoterCheck(consensus, SELF, now::get);

    private Optional<String> problemAfter(long seconds) throws InterruptedException {
        now.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        return check.problem();
    }

    @Test
    void aNodeAloneIsReadyWhenItLeads() throws InterruptedException {
        assertThat(check.problem()).contains("no leader is known");

        consensus.lead(1);

        assertThat(check.problem()).isEmpty();
    }

    @Test
    void aNodeWithoutAVoteIsNotReady() throws InterruptedException {
        consensus.follow(1, Optional.of(OTHER));
        var _ = consensus.removeVoter(SELF.name());

        assertThat(check.problem()).contains("this node is not a voter yet");
        var _ = consensus.addVoter(SELF);
        assertThat(check.problem()).isEmpty();
    }

    @Test
    void aNodeThatHasNotCaughtUpIsNotReady() throws InterruptedException {
        CompletableFuture<Void> caughtUp = new CompletableFuture<>();
        consensus.onBarrier(() -> caughtUp);
        consensus.follow(1, Optional.of(OTHER));

        assertThat(check.problem()).contains("this node has not caught up yet");
        caughtUp.complete(null);
        assertThat(check.problem()).isEmpty();
    }

    @Test
    void aNodeThatFallsBehindIsNotReady() throws InterruptedException {
        consensus.follow(1, Optional.of(OTHER));
        assertThat(check.problem()).isEmpty();

        consensus.onBarrier(
                () -> CompletableFuture.failedFuture(new LogUnavailableException("not now")));

        assertThat(problemAfter(5)).isEmpty();
        assertThat(problemAfter(6)).contains("this node has not caught up yet");
        consensus.onBarrier(() -> CompletableFuture.completedFuture(null));
        assertThat(problemAfter(0)).isEmpty();
    }

    @Test
    void aNodeWithoutALeaderIsLiveButNotReady() {
        assertThat(health().live().holds()).isTrue();
        assertThat(health().ready().checks())
                .contains(new HealthReport.Finding("leader", "no leader is known"));

        consensus.lead(1);

        assertThat(health().ready().holds()).isTrue();
    }

    @Test
    void asksTheLeaderEveryTwoSecondsAndTrustsAnAnswerForTen() throws InterruptedException {
        List<Long> asked = new ArrayList<>();
        consensus.follow(1, Optional.of(OTHER));
        consensus.onBarrier(() -> {
            asked.add(TimeUnit.NANOSECONDS.toSeconds(now.get()));
            return asked.size() < 3
                    ? CompletableFuture.completedFuture(null)
                    : new CompletableFuture<>();
        });

        for (long seconds : new long[] {100, 1, 1, 10}) {
            assertThat(problemAfter(seconds)).isEmpty();
        }

        assertThat(problemAfter(1)).isPresent();
        assertThat(asked).containsExactly(100L, 102L, 112L);
    }

    private Health health() {
        Health health = new Health(Duration.ofMinutes(10));
        NodeChecks.add(health, consensus, SELF);
        health.started();
        return health;
    }
}
