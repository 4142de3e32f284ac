package proglog.torture;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.errors.AuthorizationException;
import proglog.CommitLogException;
import proglog.grpc.LogReplacedException;
import proglog.torture.progress.Patience;
import proglog.torture.progress.Wait;

/// Checks what clients see during the faults of [ReplicaFaults] and [ClientFaults].
final class OperatorChecks {

    private static final Duration RETRY = Duration.ofMillis(10);

    private OperatorChecks() {}

    /// Checks that `stored` has each of the numbers from 0 to `sent`, exclusive, once.
    static Optional<Violation> storedOnce(String producer, long sent, List<Long> stored) {
        long distinct = stored.stream().distinct().count();
        long found = stored.stream().distinct().filter(number -> number < sent).count();
        return found == sent && stored.size() == sent
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                "a change of retention doubles and loses no record",
                                "of %s records of the producer with %s, %s are missing and %s doubled"
                                        .formatted(
                                                sent,
                                                producer,
                                                sent - found,
                                                stored.size() - distinct)));
    }

    /// Checks the end of a new log, and the position and the group's commit in it.
    static Optional<Violation> inheritsNothing(long end, long position, Optional<Long> commit) {
        return end == 0 && position == 0 && commit.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                "a new log inherits nothing",
                                "it has %s records, the position %s and the commit %s"
                                        .formatted(
                                                end,
                                                position,
                                                commit.map(String::valueOf).orElse("none"))));
    }

    /// Runs `append` again and again, and checks that it learns during `wait` that its log was
    /// deleted.
    static Optional<Violation> isReplaced(String handle, Wait wait, Runnable append) {
        String last;
        do {
            try {
                append.run();
                last = "an acknowledgement";
            } catch (LogReplacedException _) {
                return Optional.empty();
            } catch (CommitLogException other) {
                last = other.toString();
            }
        } while (wait.pause(RETRY));
        return Optional.of(
                new Violation(
                        "a client of a deleted log fails with LogReplacedException",
                        "%s gets %s".formatted(handle, last)));
    }

    /// Checks that `work` succeeds before `patience` ends, and interrupts it otherwise.
    static Optional<Violation> inTime(
            String promise, String what, Patience patience, Callable<?> work)
            throws InterruptedException {
        try {
            var _ = patience.call(what, work, List::of);
            return Optional.empty();
        } catch (ExecutionException failure) {
            return Optional.of(
                    new Violation(promise, "%s failed: %s".formatted(what, failure.getCause())));
        } catch (TimeoutException _) {
            return Optional.of(
                    new Violation(
                            promise,
                            "%s takes more than %s ms"
                                    .formatted(what, patience.stall().toMillis())));
        }
    }

    /// Checks that `attempt` is denied, or returns nothing.
    static Optional<Violation> getsNothing(String what, Callable<? extends Collection<?>> attempt)
            throws InterruptedException {
        Object got;
        try {
            Collection<?> result = attempt.call();
            if (result.isEmpty()) {
                return Optional.empty();
            }
            got = result;
        } catch (InterruptedException interrupt) {
            throw interrupt;
        } catch (Exception failure) {
            if (failure.getCause() instanceof AuthorizationException) {
                return Optional.empty();
            }
            got = failure;
        }
        return Optional.of(
                new Violation(
                        "a client without a permission is denied",
                        "%s gives it %s".formatted(what, got)));
    }
}
