package proglog.course.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A call of Raft that seems to take long, and costs a check no time: a wait with a shorter timeout
/// ends at once, and any other ends with the call. For many threads.
final class SlowCall extends CompletableFuture<Void> {

    private final Duration time;

    SlowCall(CompletableFuture<Void> call, Duration time) {
        this.time = time;
        var _ =
                call.handle((_, thrown) ->
                        thrown == null ? complete(null) : completeExceptionally(thrown));
    }

    private boolean outlasts(long timeout, TimeUnit unit) {
        return !isDone() && unit.toNanos(timeout) < time.toNanos();
    }

    @Override
    public Void get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        return super.get(outlasts(timeout, unit) ? 0 : timeout, unit);
    }

    @Override
    public CompletableFuture<Void> orTimeout(long timeout, TimeUnit unit) {
        return super.orTimeout(outlasts(timeout, unit) ? 0 : timeout, unit);
    }
}
