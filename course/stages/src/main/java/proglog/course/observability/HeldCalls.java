package proglog.course.observability;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import proglog.Deadline;
import proglog.course.Steps;

/// Calls on threads of their own, each of which stays inside a [ScriptedLog] until the check ends
/// it. For one thread only.
final class HeldCalls implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// @param fate what the inner log throws; empty if it returns
    record Held(Thread thread, FutureTask<?> result, CompletableFuture<Optional<Exception>> fate) {}

    private final ScriptedLog inner;
    private final Steps steps;
    private final List<Held> held = new ArrayList<>();

    HeldCalls(ScriptedLog inner, Steps steps) {
        this.inner = inner;
        this.steps = steps;
    }

    /// Returns when `call` is inside the inner log.
    Held begin(Callable<?> call) {
        var isInside = new AtomicBoolean();
        var fate = new CompletableFuture<Optional<Exception>>();
        inner.duringNext(() -> {
            isInside.set(true);
            switch (fate.join().orElse(null)) {
                case IOException checked -> throw checked;
                case RuntimeException unchecked -> throw unchecked;
                case null, default -> {}
            }
        });
        var result = new FutureTask<>(call);
        // It has no name, like the virtual threads of a server.
        Thread thread = Thread.ofPlatform().name("").daemon().start(result);
        held.add(new Held(thread, result, fate));
        await(thread, () -> isInside.get() || result.isDone());
        if (!isInside.get()) {
            throw steps.story(
                    "The call did not reach the inner log.",
                    "Pass each call on, even while the log is unhealthy.",
                    thrown(result).orElse(null));
        }
        return held.getLast();
    }

    /// Lets the inner log return, or throw `failure`, and requires that the caller sees the same.
    void end(Held call, Optional<Exception> failure) {
        held.remove(call);
        call.fate().complete(failure);
        await(call.thread(), call.result()::isDone);
        Throwable thrown = thrown(call.result()).orElse(null);
        if (!Objects.equals(thrown, failure.orElse(null))) {
            throw steps.story(
                    "The caller got " + (thrown == null ? "no exception" : thrown) + ".",
                    "Return the inner log's result, or throw the same exception.",
                    thrown);
        }
    }

    /// The result of a call that must not wait for those that are held.
    <T> T ask(Callable<T> call) {
        var result = new FutureTask<>(call);
        await(Thread.ofPlatform().daemon().start(result), result::isDone);
        thrown(result)
                .ifPresent(failure -> {
                    throw steps.story(
                            "Your code throws " + failure + ".", "It should return.", failure);
                });
        return result.resultNow();
    }

    private static Optional<Throwable> thrown(FutureTask<?> done) {
        if (done.state() != Future.State.FAILED) {
            return Optional.empty();
        }
        if (done.exceptionNow() instanceof UnsupportedOperationException unwritten) {
            throw unwritten;
        }
        return Optional.of(done.exceptionNow());
    }

    private void await(Thread thread, BooleanSupplier condition) {
        Deadline deadline = Deadline.after(PATIENCE);
        while (!condition.getAsBoolean()) {
            if (deadline.hasPassed() || waitsForAHeldCall(thread)) {
                throw steps.stall(
                        "A call waits for another that is inside the inner log.",
                        "Hold no lock around the inner log: a stalled append would keep it.");
            }
            LockSupport.parkNanos(100_000);
        }
    }

    // A held thread may own a lock of the JVM for a moment, but not once it has parked.
    private boolean waitsForAHeldCall(Thread thread) {
        List<Long> parked =
                held.stream()
                        .map(Held::thread)
                        .filter(one -> one.getState() == Thread.State.WAITING)
                        .map(Thread::threadId)
                        .toList();
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        return info != null
                && info.getLockOwnerId() != thread.threadId()
                && parked.contains(info.getLockOwnerId());
    }

    @Override
    public void close() {
        held.forEach(call -> call.fate().complete(Optional.empty()));
    }
}
