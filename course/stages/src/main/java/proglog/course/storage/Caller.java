package proglog.course.storage;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A thread that calls the log. The [Watchdog] ends a wait for one that is stuck.
record Caller<T>(FutureTask<T> task, Thread thread) {

    // Only a log that waits by spinning makes a check wait so long.
    private static final Duration TO_BLOCK = Duration.ofSeconds(1);
    private static final Duration BETWEEN_LOOKS = Duration.ofNanos(100_000);

    static <T> Caller<T> start(Supplier<T> calls) {
        FutureTask<T> task = new FutureTask<>(calls::get);
        return new Caller<>(task, Thread.ofPlatform().daemon().name("caller").start(task));
    }

    boolean isDone() {
        return task.isDone();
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
            return task.get();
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
