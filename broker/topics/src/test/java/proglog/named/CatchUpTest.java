package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class CatchUpTest {

    private final List<CompletableFuture<Void>> barriers = new ArrayList<>();
    private long nanos;
    private long end;
    private final CatchUp replica = new CatchUp(this::barrier, () -> end, () -> nanos);

    private CompletableFuture<Void> barrier() {
        barriers.add(new CompletableFuture<>());
        return barriers.getLast();
    }

    private void look(long leadersEnd) {
        replica.look(() -> true, Optional.of(new CatchUp.Mark(leadersEnd, nanos)));
    }

    private void pass(long seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    private void join() {
        look(0);
        barriers.getLast().complete(null);
    }

    @Test
    void noTimerEndsTheWait() {
        for (int i = 0; i < 100; i++) {
            look(0);
            pass(10);
            barriers.getLast().completeExceptionally(new IllegalStateException("no response"));
        }

        assertThat(replica.hasCaughtUp()).isFalse();
        assertThat(replica.isInSync()).isFalse();
    }

    @Test
    void asksForNoBarrierWithoutAVote() {
        replica.look(() -> false, Optional.empty());

        assertThat(barriers).isEmpty();
    }

    @Test
    void aSlowBarrierCountsOnlyWhenTheNextOneIsFast() {
        look(0);
        pass(6);
        barriers.getLast().complete(null);
        assertThat(replica.isInSync()).isFalse();

        join();

        assertThat(replica.isInSync()).isTrue();
    }

    @Test
    void staysInSyncUnderSteadyLoadWithoutEverReachingTheEnd() {
        join();
        for (int second = 1; second < 100; second++) {
            pass(1);
            end = (second - 8) * 1000L;
            look(second * 1000L);

            assertThat(replica.isInSync()).isTrue();
        }
        assertThat(barriers).hasSize(1);
    }

    @Test
    void fallsBehindWhenItDoesNotReachAnEndInTenSeconds() {
        join();
        for (int second = 0; second <= 10; second++) {
            end++;
            look(1000);
            pass(1);
        }

        assertThat(replica.isInSync()).isFalse();
        assertThat(replica.hasCaughtUp()).isTrue();
    }

    @Test
    void aRestingReplicaIsInSyncForAsLongAsItsLeaderIsKnownToBeUnchanged() {
        join();
        pass(600);
        long heard = nanos;
        replica.rest(_ -> heard);
        assertThat(replica.isInSync()).isTrue();

        look(1); // the first record after the rest
        assertThat(replica.isInSync()).isTrue();
        replica.rest(_ -> heard);
        pass(11);
        assertThat(replica.isInSync()).isFalse();
    }

    @Test
    void needsAnotherBarrierAfterAPause() {
        join();
        pass(60);
        look(0);

        assertThat(replica.isInSync()).isFalse();
        assertThat(barriers).hasSize(2);
    }
}
