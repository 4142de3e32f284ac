package proglog.course.http;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import proglog.Deadline;
import proglog.course.Story;

/// A thread that calls the reader's code while a check watches it. Closing interrupts it.
record Actor<T>(FutureTask<T> task, Thread thread) implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(5);

    static <T> Actor<T> start(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        return new Actor<>(task, Thread.ofPlatform().daemon().start(task));
    }

    boolean isDone() {
        return task.isDone();
    }

    /// Waits until the thread has ended or is blocked; false if it still runs after `limit`.
    boolean settles(Duration limit) {
        return Deadline.after(limit)
                .poll(Duration.ofMillis(1), () -> thread.getState() != Thread.State.RUNNABLE);
    }

    /// The result, or the exception of the work. Fails with the story if the thread hangs.
    T result(String hangs, List<String> steps, String advice) throws Exception {
        try {
            return task.get(LIMIT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw Story.ofStall(hangs, steps, advice);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        }
    }

    /// The result of a call that has no reason to wait.
    T result(List<String> steps) throws Exception {
        return result(
                "A call of the log never returned.",
                steps,
                "Does a thread keep the lock? Release it on every path, and also while waiting.");
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
