package proglog.observability;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.background.BackgroundFailures;

/// Runs one health check on a thread of its own, one run at a time: so a check that hangs holds
/// only one thread. Thread-safe.
final class CheckRunner {

    private static final Logger logger = LoggerFactory.getLogger(Health.class);

    private final String name;
    private final HealthCheck check;
    private @Nullable Attempt latest; // guarded by this
    private String logged = ""; // the problem that was logged last; guarded by this

    private record Attempt(FutureTask<Optional<String>> outcome, Thread thread) {}

    CheckRunner(String name, HealthCheck check) {
        this.name = name;
        this.check = check;
    }

    /// Starts the check, unless it is still running.
    synchronized void begin() {
        if (latest == null || latest.outcome().isDone()) {
            FutureTask<Optional<String>> outcome = new FutureTask<>(check::problem);
            Thread thread = Thread.ofVirtual().name("health-" + name).unstarted(outcome);
            latest = new Attempt(outcome, thread);
            thread.start();
        }
    }

    /// Waits for the latest run until `deadlineNanos`, which is `timeout` after its start.
    HealthReport.Finding await(long deadlineNanos, Duration timeout) {
        String problem = problem(current(), deadlineNanos, timeout);
        logChange(problem);
        return new HealthReport.Finding(name, problem);
    }

    private synchronized Attempt current() {
        return Objects.requireNonNull(latest);
    }

    private String problem(Attempt attempt, long deadlineNanos, Duration timeout) {
        try {
            long left = Math.max(0, deadlineNanos - System.nanoTime());
            return attempt.outcome().get(left, TimeUnit.NANOSECONDS).orElse("");
        } catch (TimeoutException _) {
            attempt.thread().interrupt();
            return timedOut(timeout);
        } catch (ExecutionException failure) {
            return failure.getCause() instanceof InterruptedException
                    ? timedOut(timeout) // a concurrent caller has interrupted it
                    : explain(failure.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "interrupted while waiting for the result";
        }
    }

    private static String timedOut(Duration timeout) {
        return "no response within " + timeout.toMillis() + " ms";
    }

    // Any other exception is a bug in the check; its message may name classes.
    private String explain(@Nullable Throwable failure) {
        return switch (failure) {
            case CommitLogException known -> String.valueOf(known.getMessage());
            case IOException known -> String.valueOf(known.getMessage());
            case null, default -> {
                BackgroundFailures.report("health-" + name, Objects.requireNonNull(failure));
                yield "the check itself failed";
            }
        };
    }

    // A problem whose figures change is still the same problem.
    private synchronized void logChange(String problem) {
        String kind = problem.replaceAll("\\b\\d+\\b", "0");
        if (!kind.equals(logged)) {
            logged = kind;
            if (problem.isEmpty()) {
                logger.info("health check {} passes again", name);
            } else {
                logger.warn("health check {} fails: {}", name, problem);
            }
        }
    }
}
