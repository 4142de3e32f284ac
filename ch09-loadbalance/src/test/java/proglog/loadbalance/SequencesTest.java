package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.ProducerSequence;

/// Sequence numbers within a window.
final class SequencesTest {

    private final AtomicLong producers = new AtomicLong(7);
    private final Sequences sequences = new Sequences(producers::getAndIncrement);

    @Test
    void countUpwards() {
        assertThat(take()).isEqualTo(new ProducerSequence(7, 1));
        assertThat(take()).isEqualTo(new ProducerSequence(7, 2));
    }

    @Test
    void areHigherThanANewProducersOnceTheClusterKnowsThisOne() {
        sequences.done(take());

        assertThat(take()).isEqualTo(new ProducerSequence(7, 65));
        assertThat(take()).isEqualTo(new ProducerSequence(7, 66));
    }

    @Test
    void getANewProducerIdWhenTheClusterHasForgottenIt() {
        ProducerSequence one = take();
        ProducerSequence two = take();

        sequences.forgotten(one);
        sequences.forgotten(two);

        assertThat(take()).isEqualTo(new ProducerSequence(8, 1));
    }

    @Test
    void waitForTheOldestOneWhenItIsFarBehind() throws InterruptedException {
        ProducerSequence oldest = take();
        List<ProducerSequence> others = new ArrayList<>();
        for (int i = 1; i < 32; i++) {
            others.add(take());
        }
        others.forEach(sequences::done);
        try (var next = Background.start(this::take)) {
            next.awaitBlocked();

            sequences.done(oldest);

            assertThat(next.result()).isEqualTo(new ProducerSequence(7, 65));
        }
    }

    @Test
    void doNotWaitBeyondTheDeadline() {
        for (int i = 0; i < 32; i++) {
            take();
        }

        assertThatThrownBy(() -> sequences.take(Deadline.after(Duration.ofMillis(20))))
                .isInstanceOf(LogUnavailableException.class)
                .hasMessage("too many appends are waiting");
    }

    @Test
    void anInterruptEndsTheWaitAndIsKept() {
        for (int i = 0; i < 32; i++) {
            take();
        }

        Thread.currentThread().interrupt();
        Throwable failure = catchThrowable(() -> sequences.take(Deadline.never()));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(failure).hasMessage("interrupted before the append began");
    }

    @Test
    void aNewProducerIdEndsTheWait() throws InterruptedException {
        ProducerSequence oldest = take();
        for (int i = 1; i < 32; i++) {
            take();
        }

        try (var next = Background.start(() -> sequences.take(Deadline.never()))) {
            next.awaitBlockedIn(Sequences.class);
            sequences.forgotten(oldest);

            assertThat(next.result()).isEqualTo(new ProducerSequence(8, 1));
        }
    }

    private ProducerSequence take() {
        return sequences.take(Deadline.after(Duration.ofSeconds(30)));
    }
}
