package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.grpc.NotPermittedException;

/// When a call is repeated, and when it fails.
final class AttemptsTest {

    private final Attempts attempts = new Attempts(Duration.ofSeconds(30));
    private final AtomicInteger calls = new AtomicInteger();

    @Test
    void endWithTheFirstAnswer() {
        String answer =
                attempts.make(
                        Deadline.never(),
                        _ -> {
                            if (calls.incrementAndGet() < 3) {
                                throw new LogUnavailableException("not yet");
                            }
                            return "answer";
                        });

        assertThat(answer).isEqualTo("answer");
        assertThat(calls).hasValue(3);
    }

    @Test
    void endWhenTheyAreClosed() {
        attempts.close();

        assertThatThrownBy(() -> attempts.make(Deadline.never(), _ -> calls.incrementAndGet()))
                .isInstanceOf(LogUnavailableException.class)
                .hasMessage("the log is closed");
        assertThat(calls).hasValue(0);
    }

    @Test
    void neverDenyAnAttemptThatMayHaveTakenEffect() {
        OutcomeUnknownException unknown = new OutcomeUnknownException("who knows");
        Deadline soon = Deadline.after(Duration.ofMillis(50));

        assertThatThrownBy(() ->
                        attempts.make(
                                soon,
                                _ -> {
                                    if (calls.incrementAndGet() == 1) {
                                        throw unknown;
                                    }
                                    throw new LogUnavailableException("not now");
                                }))
                .isSameAs(unknown);
    }

    @Test
    void neverDenyItWhenTheNextOneIsRefusedForGood() {
        var refused = new NotPermittedException("not you", new IllegalStateException());

        assertThatThrownBy(() ->
                        attempts.make(
                                Deadline.never(),
                                _ -> {
                                    throw calls.incrementAndGet() == 1
                                            ? new OutcomeUnknownException("who knows")
                                            : refused;
                                }))
                .isInstanceOf(OutcomeUnknownException.class)
                .hasCause(refused);
    }

    @Test
    @Tag("seconds")
    void goOnAfterAPauseOfTheProcess() {
        Duration patience = Duration.ofMillis(600);

        int answer =
                new Attempts(patience)
                        .make(
                                Deadline.never(),
                                until -> {
                                    if (calls.incrementAndGet() > 1) {
                                        return calls.get();
                                    }
                                    Background.until(
                                            () -> -until.remainingNanos() > patience.toNanos() / 2);
                                    throw new LogUnavailableException("the deadline has passed");
                                });

        assertThat(answer).isEqualTo(2);
    }

    @Test
    void endAtTheDeadline() {
        Deadline asked = Deadline.after(Duration.ofSeconds(1));

        Deadline given = attempts.make(asked, until -> until);
        Deadline other = attempts.make(Deadline.never(), until -> until);

        assertThat(given.remainingNanos()).isLessThanOrEqualTo(Duration.ofSeconds(1).toNanos());
        assertThat(other.remainingNanos()).isLessThanOrEqualTo(Duration.ofSeconds(2).toNanos());
    }

    @Test
    void getMoreTimeAfterAPauseOnceAndOnlyIfNoneIsInDoubt() {
        assertThat(lateAttempts(new OutcomeUnknownException("who knows"))).isOne();

        // On a busy machine the new time may be over before the second attempt, too.
        Background.until(() -> lateAttempts(new LogUnavailableException("late")) == 2);
    }

    private int lateAttempts(RuntimeException failure) {
        Duration patience = Duration.ofMillis(40);
        calls.set(0);
        Function<Deadline, Integer> late =
                until -> {
                    calls.incrementAndGet();
                    Background.until(() -> -until.remainingNanos() > patience.toNanos() / 2);
                    throw failure;
                };
        assertThatThrownBy(() -> new Attempts(patience).make(Deadline.never(), late))
                .isSameAs(failure);
        return calls.get();
    }
}
