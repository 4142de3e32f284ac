package proglog.background;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.logging.Level;
import java.util.logging.Logger;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.Deadline;

/// Takes the failures of work for which no caller waits. Thread-safe.
///
/// A task expects that there is no leader, that a peer is down, that retention overtakes it, and
/// that its log closes. It retries, and such a failure is logged at `DEBUG`, or as a warning once
/// it has lasted a minute. Any other failure is counted, and logged as a warning with its stack
/// trace: once a minute for each task and class of failure. The counts belong to the process, as
/// the server log and Raft's threads do.
public final class BackgroundFailures {

    // This package needs only the JDK. A node passes these lines on to its server log.
    private static final Logger logger = Logger.getLogger(BackgroundFailures.class.getName());
    private static final Duration QUIET = Duration.ofMinutes(1);
    private static final Map<String, Long> COUNTS = new ConcurrentHashMap<>();
    private static final Map<String, Deadline> WARNED = new ConcurrentHashMap<>();
    private static final Map<String, FailureSeries> EXPECTED = new HashMap<>(); // its own lock

    private BackgroundFailures() {}

    /// Runs `work`, and [reports][#report] its failure instead of throwing it.
    public static void attempt(String task, Runnable work) {
        attempt(task, Duration.ZERO, work);
    }

    /// The same for a task that runs again after `pause`.
    static void attempt(String task, Duration pause, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error failure) {
            report(task, pause, failure, System.nanoTime());
        }
    }

    /// Takes a `failure` of `task`, which is the name of a thread. Only its first word counts,
    /// without numbers, so that the threads of a pool are one task.
    public static void report(String task, Throwable failure) {
        report(task, Duration.ZERO, failure, System.nanoTime());
    }

    static void report(String task, Duration pause, Throwable failure, long nanos) {
        Throwable cause = failure.getCause();
        if (cause != null
                && (failure instanceof CompletionException
                        || failure instanceof ExecutionException)) {
            report(task, pause, cause, nanos);
        } else if (isExpected(failure)) {
            logger.log(Level.FINE, failure, () -> "the background task " + task + " must retry");
            warnIfLasting(name(task), pause, failure, nanos);
        } else {
            warn(name(task), failure);
        }
    }

    /// From now on, reports each failure that ends a thread of this process.
    public static void reportUncaught() {
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> report(thread.getName(), failure));
    }

    /// The number of unexpected failures, by task.
    public static Map<String, Long> counts() {
        return Map.copyOf(COUNTS);
    }

    /// Lets the count of `task` begin at zero, so that its first failure is an increase.
    static void register(String task) {
        COUNTS.putIfAbsent(name(task), 0L);
    }

    private static String name(String task) {
        String name = task.replaceAll("-?\\d+| .*", "");
        return name.isEmpty() ? "unnamed" : name;
    }

    private static boolean isExpected(Throwable failure) {
        return (failure instanceof CommitLogException && !(failure instanceof CorruptLogException))
                || failure instanceof CancellationException
                || Thread.currentThread().isInterrupted(); // it is being closed
    }

    private static void warnIfLasting(String task, Duration pause, Throwable failure, long nanos) {
        FailureSeries series;
        synchronized (EXPECTED) {
            series = EXPECTED.getOrDefault(task, FailureSeries.from(nanos));
            EXPECTED.put(task, series.failed(nanos, pause));
        }
        if (series.isDue(nanos)) {
            logger.warning(
                    "the background task %s has kept failing for %s s, and retries: %s"
                            .formatted(
                                    task,
                                    Duration.ofNanos(nanos - series.firstNanos()).toSeconds(),
                                    failure));
        }
    }

    private static void warn(String task, Throwable failure) {
        long count = COUNTS.merge(task, 1L, Long::sum);
        WARNED.values().removeIf(Deadline::hasPassed);
        if (WARNED.putIfAbsent(task + failure.getClass(), Deadline.after(QUIET)) == null) {
            logger.log(
                    Level.WARNING,
                    ("the background task %s has failed unexpectedly (failure %s; similar ones are"
                                    + " only counted for a minute)")
                            .formatted(task, count),
                    failure);
        }
    }
}
