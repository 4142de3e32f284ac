package proglog.course.storage;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A thread that calls the log. The [Watchdog] ends a wait for one that is stuck.
final class Caller<T> {

    // Only a log that waits by spinning makes a check wait so long.
    private static final Duration TO_BLOCK = Duration.ofSeconds(1);
    private static final Duration BETWEEN_LOOKS = Duration.ofNanos(100_000);

    private final CompletableFuture<T> result;
    private final Thread thread;

    private Caller(CompletableFuture<T> result, Thread thread) {
        this.result = result;
        this.thread = thread;
    }

    static <T> Caller<T> start(Supplier<T> calls) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable body =
                () -> {
                    try {
                        result.complete(calls.get());
                    } catch (RuntimeException | Error e) {
                        result.completeExceptionally(e);
                    }
                };
        return new Caller<>(result, Thread.ofPlatform().daemon().name("caller").start(body));
    }

    boolean isDone() {
        return result.isDone();
    }

    /// Waits until the thread waits for something, or is done.
    void awaitBlocked() {
        long start = System.nanoTime();
        awaitOrDone(() ->
                thread.getState() != Thread.State.RUNNABLE
                        || System.nanoTime() - start > TO_BLOCK.toNanos());
    }

    /// Waits until the condition holds, or the thread is done.
    void awaitOrDone(BooleanSupplier condition) {
        while (!isDone() && !condition.getAsBoolean()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("the check was ended");
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
    }

    /// Waits for the result, and throws what the thread has thrown.
    T result() {
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the check was ended", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e);
        }
    }
}
