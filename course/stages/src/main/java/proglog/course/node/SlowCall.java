package proglog.course.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A call of Raft that seems to take `time`, and costs a check none: a wait with a shorter timeout
/// ends at once, and any other wait makes the call due. For many threads.
final class SlowCall<T> extends CompletableFuture<T> {

    private final Duration time;
    private final CompletableFuture<Void> due;

    private SlowCall(Duration time, CompletableFuture<Void> due) {
        this.time = time;
        this.due = due;
    }

    /// @param call ends after `due`
    /// @param due completes by itself in real time, for a caller that waits in some other way
    static CompletableFuture<Void> of(
            CompletableFuture<?> call, Duration time, CompletableFuture<Void> due) {
        SlowCall<Void> slow = new SlowCall<>(time, due);
        var _ =
                call.handle(
                        (_, e) -> e == null ? slow.complete(null) : slow.completeExceptionally(e));
        return slow;
    }

    static CompletableFuture<Void> dueAfter(long millis) {
        return new CompletableFuture<Void>().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
    }

    private boolean outlasts(long timeout, TimeUnit unit) {
        return unit.toNanos(timeout) < time.toNanos();
    }

    // A wait for a future that has timed out already is no wait for the call.
    private void beginWait() {
        if (!isDone()) {
            due.complete(null);
        }
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new SlowCall<>(time, due);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        beginWait();
        return super.get();
    }

    @Override
    public T join() {
        beginWait();
        return super.join();
    }

    @Override
    public T get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (outlasts(timeout, unit)) {
            return super.get(0, unit);
        }
        beginWait();
        return super.get(timeout, unit);
    }

    @Override
    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
        if (outlasts(timeout, unit)) {
            completeExceptionally(
                    new TimeoutException()); // a timer could come after the call's end
        }
        beginWait();
        return super.orTimeout(timeout, unit);
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
        if (outlasts(timeout, unit)) {
            complete(value);
        }
        beginWait();
        return super.completeOnTimeout(value, timeout, unit);
    }
}
