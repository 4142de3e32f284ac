package proglog.consensus;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import proglog.observability.HealthCheck;

/// Passes while the cluster can rely on this node, so that another one may be stopped: it has a
/// vote, and has applied everything that was acknowledged up to ten seconds ago. Thread-safe.
final class VoterCheck implements HealthCheck {

    private static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long WAIT_MILLIS = 200;

    private final Consensus<?> consensus;
    private final ClusterNode self;
    private final LongSupplier clock;
    private CompletableFuture<Void> barrier = // guarded by this, as all below
            CompletableFuture.failedFuture(new TimeoutException());
    private long barrierBegan;
    private Optional<Long> appliedUpTo = Optional.empty(); // when the last complete barrier began

    VoterCheck(Consensus<?> consensus, ClusterNode self, LongSupplier clock) {
        this.consensus = consensus;
        this.self = self;
        this.clock = clock;
    }

    @Override
    public synchronized Optional<String> problem() throws InterruptedException {
        if (consensus.leadership().leader().isEmpty()) {
            return Optional.of("no leader is known");
        }
        if (!consensus.hasVote(self)) {
            return Optional.of("this node is not a voter yet");
        }
        look();
        return appliedUpTo.filter(time -> clock.getAsLong() - time <= MAX_LAG_NANOS).isPresent()
                ? Optional.empty()
                : Optional.of("this node has not caught up yet");
    }

    // Only the leader knows how long the log is: a follower knows what it was sent.
    private void look() throws InterruptedException {
        if (barrier.isCompletedExceptionally()
                || (barrier.isDone() && clock.getAsLong() - barrierBegan >= PERIOD_NANOS)) {
            barrierBegan = clock.getAsLong();
            barrier = consensus.barrier();
        }
        try {
            barrier.get(appliedUpTo.isEmpty() ? WAIT_MILLIS : 0, TimeUnit.MILLISECONDS);
            appliedUpTo = Optional.of(barrierBegan);
        } catch (ExecutionException | TimeoutException _) {
            // the next check looks again
        }
    }
}
