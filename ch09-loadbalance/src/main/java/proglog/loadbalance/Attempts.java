package proglog.loadbalance;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.ProducerForgottenException;
import proglog.grpc.LogReplacedException;
import proglog.grpc.NotPermittedException;

/// Retries a failed call until it succeeds, is rejected, or its deadline passes. Thread-safe.
final class Attempts {

    // A server may hang. Then the next attempt, on another server, gets twice the time.
    private static final Duration FIRST_TRY = Duration.ofSeconds(2);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

    private final Duration patience;
    private final CountDownLatch closed = new CountDownLatch(1);

    /// @param patience the time for all attempts of a call whose own deadline is later
    Attempts(Duration patience) {
        this.patience = patience;
    }

    /// Returns the result of `call`, which gets the deadline of each attempt. Repeating `call` must
    /// be harmless.
    ///
    /// Fails as the last attempt did. But once an attempt may have taken effect, it does not fail
    /// with [LogUnavailableException], which would deny that.
    <T> T make(Deadline ofCaller, Function<Deadline, T> call) {
        Deadline deadline = ofCaller.atMost(patience);
        boolean wasPaused = false;
        Optional<OutcomeUnknownException> mayHaveHappened = Optional.empty();
        for (int tries = 0; true; tries++) {
            Deadline until = deadline.atMost(Backoff.doubled(FIRST_TRY, tries));
            CommitLogException failure;
            try {
                requireOpen();
                return call.apply(until);
            } catch (NotPermittedException | LogReplacedException refused) {
                throw mayHaveHappened.isPresent() ? inDoubt(refused) : refused;
            } catch (ProducerForgottenException forgotten) {
                throw forgotten;
            } catch (LogUnavailableException nothingHappened) {
                failure = mayHaveHappened.isPresent() ? mayHaveHappened.get() : nothingHappened;
            } catch (OutcomeUnknownException unknown) {
                failure = unknown;
                mayHaveHappened = Optional.of(unknown);
            }
            // Only a pause of this process ends an attempt so late, and the cluster may be well. An
            // append in doubt gets no more time: the cluster may have evicted its producer.
            if (!wasPaused
                    && mayHaveHappened.isEmpty()
                    && -until.remainingNanos() > patience.toNanos() / 3) {
                wasPaused = true;
                deadline = ofCaller.atMost(patience);
            }
            if (!pause(tries, deadline)) {
                throw failure;
            }
        }
    }

    private static OutcomeUnknownException inDoubt(LogUnavailableException refused) {
        return new OutcomeUnknownException(
                "an earlier attempt may be in the log, and the retry failed: "
                        + refused.getMessage(),
                refused);
    }

    /// Throws a [LogUnavailableException] after [#close].
    void requireOpen() {
        if (closed.getCount() == 0) {
            throw LogUnavailableException.closed();
        }
    }

    /// Pauses before the next attempt, longer after each one. Returns false when there is no next
    /// attempt: the deadline is too close, the thread was interrupted, or [#close] was called.
    boolean pause(int tries, Deadline deadline) {
        long nanos = Backoff.doubled(FIRST_PAUSE, tries).toNanos();
        try {
            return deadline.remainingNanos() > nanos && !closed.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Ends all pauses; no call is retried any more.
    void close() {
        closed.countDown();
    }
}
