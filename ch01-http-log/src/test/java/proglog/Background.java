package proglog;

import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Runs a part of a test on another thread, and waits for it with a timeout.
public final class Background<T> implements AutoCloseable {

    // Less than a test may take, so that the failure says what it waited for. A process that a test
    // has started needs most of it when others keep the processors busy. Mutation tests give a test
    // less time, and set the property: an interrupt does not end a wait for a condition.
    private static final Duration TIMEOUT =
            Duration.ofSeconds(Long.getLong("proglog.test.patience", 90));
    private static final Duration SHORT_TIMEOUT =
            Duration.ofSeconds(Math.min(25, TIMEOUT.toSeconds()));
    private static final long SHORTEST_PAUSE = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long USUAL_PAUSE = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long LONGEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

    private final FutureTask<T> task;
    private final Thread thread;

    private Background(FutureTask<T> task, Thread thread) {
        this.task = task;
        this.thread = thread;
    }

    /// Starts `work` on a new thread.
    public static <T> Background<T> start(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        return new Background<>(task, Thread.ofPlatform().daemon().start(task));
    }

    /// Waits until `condition` is true. The longer that takes, the less often it looks: the
    /// processors are for what it waits for.
    public static void until(BooleanSupplier condition) {
        until(condition, TIMEOUT, "it did not happen within " + TIMEOUT);
    }

    /// The same for a shorter wait, whose failure says `otherwise`.
    public static void until(BooleanSupplier condition, String otherwise) {
        until(condition, SHORT_TIMEOUT, otherwise);
    }

    private static void until(BooleanSupplier condition, Duration timeout, String otherwise) {
        long start = System.nanoTime();
        for (long asked = start; !condition.getAsBoolean(); asked = System.nanoTime()) {
            long waited = System.nanoTime() - start;
            if (waited > timeout.toNanos()) {
                throw new AssertionError(otherwise);
            }
            // A condition that calls a server is expensive, and gets a twentieth of the time.
            long limit = Math.clamp(20 * (System.nanoTime() - asked), USUAL_PAUSE, LONGEST_PAUSE);
            LockSupport.parkNanos(Math.clamp(waited / 10, SHORTEST_PAUSE, limit));
        }
    }

    /// Waits until the thread is blocked.
    public void awaitBlocked() {
        until(() -> isBlocked(thread.getState()));
        if (task.isDone()) {
            throw new AssertionError(
                    "a thread should wait for a lock or a condition here, but its call has ended");
        }
    }

    /// Waits until the thread is blocked in a method of `type`, or in a method called from there.
    public void awaitBlockedIn(Class<?> type) {
        until(() ->
                isBlocked(thread.getState())
                        && Arrays.stream(thread.getStackTrace())
                                .anyMatch(frame -> frame.getClassName().equals(type.getName())));
    }

    private static boolean isBlocked(Thread.State state) {
        return state == Thread.State.WAITING
                || state == Thread.State.TIMED_WAITING
                || state == Thread.State.TERMINATED;
    }

    /// Waits until `work` has ended: `otherwise` tells a reader why it may not have.
    public Background<T> ended(String otherwise) {
        until(task::isDone, otherwise);
        return this;
    }

    /// Whether `work` has ended.
    public boolean hasEnded() {
        return task.isDone();
    }

    /// Interrupts the thread.
    public void interrupt() {
        thread.interrupt();
    }

    /// Waits for the result of `work`. Fails if it threw an exception.
    public T result() throws InterruptedException {
        return result(TIMEOUT);
    }

    /// The same with another timeout.
    public T result(Duration patience) throws InterruptedException {
        try {
            return task.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failure) {
            throw new AssertionError("it should have succeeded", failure.getCause());
        } catch (TimeoutException late) {
            throw new AssertionError("it did not end within " + patience, late);
        }
    }

    /// Waits for the exception of `work`. Fails if there is none.
    public Throwable failure() throws InterruptedException {
        try {
            T result = task.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            throw new AssertionError("it should have failed, but returned " + result);
        } catch (ExecutionException failure) {
            return Objects.requireNonNull(failure.getCause());
        } catch (TimeoutException late) {
            throw new AssertionError("it did not end within " + TIMEOUT, late);
        }
    }

    /// Interrupts the thread if it still runs.
    @Override
    public void close() {
        task.cancel(true);
    }
}
