package proglog.loadbalance;

import io.grpc.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;

/// Runs a blocking task for each of many partitions or groups, a bounded number at a time.
/// Immutable.
///
/// Tasks begin in the order of their items, on virtual threads with the caller's gRPC context,
/// which also carries OpenTelemetry's span. After a failure no further task begins, and the caller
/// gets the first failure in that order. An interrupt of the caller, or a task that outlasts the
/// timeout, interrupts all tasks and ends the wait.
public final class FanOut {

    /// For tasks of a few calls, each with a timeout of its own.
    public static final FanOut CALLS = new FanOut(32, Duration.ofMinutes(3));

    // A task may read a whole partition.
    private static final FanOut FILES = new FanOut(8, Duration.ofDays(1));
    private static final long TICK_MILLIS = 1_000;

    private final int width;
    private final Duration timeout;

    FanOut(int width, Duration timeout) {
        if (width < 1) {
            throw new IllegalArgumentException("width is %s, must be 1 or more".formatted(width));
        }
        this.width = width;
        this.timeout = timeout;
    }

    /// The same with at most so many `tasks` in flight.
    public FanOut atMost(int tasks) {
        return new FanOut(tasks, timeout);
    }

    /// The same with a timeout that is longer by `more`.
    public FanOut allowing(Duration more) {
        return new FanOut(width, timeout.plus(more));
    }

    /// The results of `read` in the order of `items`. A failure interrupts the other reads. An
    /// interrupt or the timeout causes a [LogUnavailableException].
    public <I, R> List<R> map(List<I> items, Function<I, R> read) {
        List<R> results = new ArrayList<>();
        new Run<>(items, read, false).deliver(results::add);
        return results;
    }

    /// Runs `change` for each of `items`, and passes the results to `then` in that order, on the
    /// caller's thread. After a failure it waits for the changes that have begun, and passes on
    /// their results too. An interrupt or the timeout causes an [OutcomeUnknownException].
    public <I, R> void forEach(List<I> items, Function<I, R> change, Consumer<R> then) {
        new Run<>(items, change, true).deliver(then);
    }

    /// The results of `tasks` that work on files, which run as those of [#forEach] do, but fewer at
    /// a time and for longer.
    public static <R> List<R> onFiles(List<Callable<R>> tasks) throws IOException {
        List<R> results = new ArrayList<>();
        try {
            FILES.forEach(tasks, FanOut::callUnchecked, results::add);
            return results;
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private static <R> R callUnchecked(Callable<R> task) {
        try {
            return task.call();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (Exception failure) {
            throw unchecked(failure);
        }
    }

    private static RuntimeException unchecked(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return failure instanceof RuntimeException known
                ? known
                : new IllegalStateException(failure);
    }

    private final class Run<I, R> {

        private final List<I> items;
        private final Function<I, R> task;
        private final boolean changes;
        private final List<CompletableFuture<R>> results;
        private final AtomicInteger next = new AtomicInteger(); // the first item not yet begun
        private volatile int end; // after the last item that runs; only ever lowered by stop

        Run(List<I> items, Function<I, R> task, boolean changes) {
            this.items = List.copyOf(items);
            this.task = task;
            this.changes = changes;
            this.results = this.items.stream().map(item -> new CompletableFuture<R>()).toList();
            this.end = results.size();
        }

        void deliver(Consumer<R> then) {
            List<Thread> threads = new ArrayList<>();
            try {
                Runnable work = Context.current().wrap(this::work);
                while (threads.size() < Math.min(width, items.size())) {
                    threads.add(Thread.ofVirtual().name("fan-out").start(work));
                }
                collect(then);
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt();
                throw abandoned("interrupted while waiting for the partitions", interrupt);
            } catch (TimeoutException late) {
                throw abandoned(
                        "a partition has not responded in %s s".formatted(timeout.toSeconds()),
                        late);
            } finally {
                stop();
                threads.forEach(Thread::interrupt);
            }
        }

        private void work() {
            for (int i = next.getAndIncrement(); i < items.size(); i = next.getAndIncrement()) {
                try {
                    results.get(i).complete(task.apply(items.get(i)));
                } catch (RuntimeException | Error failure) {
                    stop();
                    results.get(i).completeExceptionally(failure);
                }
            }
        }

        private synchronized void stop() {
            end = Math.min(end, next.getAndSet(items.size()));
        }

        private void collect(Consumer<R> then) throws InterruptedException, TimeoutException {
            List<Throwable> failures = new ArrayList<>();
            for (int i = 0; i < end && (changes || failures.isEmpty()); i++) {
                try {
                    then.accept(await(results.get(i)));
                } catch (ExecutionException failure) {
                    failures.add(Objects.requireNonNull(failure.getCause()));
                }
            }
            if (!failures.isEmpty()) {
                throw unchecked(failures.getFirst());
            }
        }

        // It counts ticks, so that a pause of the whole process is only one.
        private R await(Future<R> result)
                throws ExecutionException, InterruptedException, TimeoutException {
            for (long left = timeout.toMillis(); ; left -= TICK_MILLIS) {
                try {
                    return result.get(Math.min(left, TICK_MILLIS), TimeUnit.MILLISECONDS);
                } catch (TimeoutException late) {
                    if (left <= TICK_MILLIS) {
                        throw late;
                    }
                }
            }
        }

        private RuntimeException abandoned(String reason, Exception cause) {
            return changes
                    ? new OutcomeUnknownException(reason, cause)
                    : new LogUnavailableException(reason, cause);
        }
    }
}
