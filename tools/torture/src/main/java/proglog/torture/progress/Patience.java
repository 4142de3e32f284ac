package proglog.torture.progress;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// How long something may stall, and the ways to wait for it. For many threads.
///
/// The constants cover timers of the protocols, which are the same on every machine. If a larger
/// run exceeds one, give that wait a measure of progress instead of raising the constant.
///
/// @param time the clock that counts a stall
/// @param stall the longest time without progress
public record Patience(GrantedTime time, Duration stall) {

    /// For a response that waits for no timer.
    public static final Duration RESPONSE = Duration.ofSeconds(5);

    /// For an append, which may wait for elections.
    public static final Duration ELECTION = Duration.ofSeconds(15);

    /// For a client that must first notice that its node is sick.
    public static final Duration FAILOVER = Duration.ofSeconds(25);

    /// For the next step of a recovery, which may wait for the session of a group's member to end.
    public static final Duration RECOVERY = Duration.ofSeconds(60);

    /// The timeout, in elapsed time, of a client that has to outlast every episode.
    public static final Duration CLIENT_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration STEP = Duration.ofMillis(50);
    private static final int MEASUREMENTS_PER_STALL = 10;

    /// A condition to wait for.
    public interface Condition {
        /// Whether the wait is over.
        boolean holds() throws InterruptedException;
    }

    /// A source of values, such as a consumer.
    public interface Source<T> {
        /// The next value, if it comes within `timeout`.
        Optional<T> poll(Duration timeout) throws InterruptedException;
    }

    /// The same clock with another longest stall.
    public Patience of(Duration other) {
        return new Patience(time, other);
    }

    /// Begins a wait whose loop the caller runs.
    public Wait begin() {
        return new Wait(time, stall);
    }

    /// Waits for a single step, and returns whether `condition` holds.
    public boolean await(Condition condition) throws InterruptedException {
        return await(condition, List::of);
    }

    /// The same for as long as new `milestones` appear. It asks for those seldom, because measuring
    /// is a load, too.
    public boolean await(Condition condition, Supplier<List<?>> milestones)
            throws InterruptedException {
        Wait wait = begin();
        long measured = time.now();
        while (!condition.holds()) {
            if (time.now() - measured >= stall.toNanos() / MEASUREMENTS_PER_STALL) {
                milestones.get().forEach(wait::reach);
                measured = time.now();
            }
            if (wait.hasPassed()) {
                return false;
            }
            Thread.sleep(STEP);
        }
        return true;
    }

    /// The next value of `source`; empty if the source stalls.
    public <T> Optional<T> next(Source<T> source) throws InterruptedException {
        Wait wait = begin();
        Optional<T> value;
        do {
            value = source.poll(RESPONSE);
        } while (value.isEmpty() && !wait.hasPassed());
        return value;
    }

    /// Runs `work` in a thread with this `name`, and interrupts it once no new `milestones` appear.
    public <T> T call(String name, Callable<T> work, Supplier<List<?>> milestones)
            throws ExecutionException, TimeoutException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofVirtual().name(name).start(task);
        try {
            if (!await(task::isDone, milestones)) {
                throw new TimeoutException(name + " has stalled");
            }
            return task.get();
        } finally {
            task.cancel(true);
        }
    }
}
