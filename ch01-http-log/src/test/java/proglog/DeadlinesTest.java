package proglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/// What a caller gets when its time is up, or when it is interrupted.
final class DeadlinesTest {

    private final InMemoryLog log = new InMemoryLog();
    private final HighWaterMark mark = new HighWaterMark(3);

    @Test
    void appendsNothingAfterTheDeadline() {
        Deadline passed = Deadline.after(Duration.ZERO);

        assertThatThrownBy(() -> log.append(Batch.of(Bytes.utf8("late")), passed))
                .isInstanceOf(LogUnavailableException.class);
        assertThat(log.offsets().next()).as("records after an append that failed").isZero();
    }

    @Test
    void appendsNothingForAnInterruptedThread() throws InterruptedException {
        try (var writer =
                Background.start(() -> {
                    Thread.currentThread().interrupt();
                    return log.append(Bytes.utf8("unwanted"));
                })) {
            assertThat(writer.failure()).isInstanceOf(LogUnavailableException.class);
        }
        assertThat(log.offsets().next()).as("records after an append that failed").isZero();
    }

    @Test
    void failsAtTheDeadline() throws InterruptedException {
        try (var reader =
                Background.start(() -> {
                    mark.awaitReadable(3, Deadline.after(Duration.ofMillis(10)));
                    return mark.next();
                })) {
            reader.ended("awaitReadable still waits long after its deadline");

            assertThat(reader.failure())
                    .isInstanceOf(LogUnavailableException.class)
                    .hasMessage("offset 3 was not appended before the deadline; the next is 3");
        }
    }

    @Test
    void waitsWhileThereIsTime() throws InterruptedException {
        Deadline far = Deadline.after(Duration.ofHours(1));
        try (var reader =
                Background.start(() -> {
                    mark.awaitReadable(3, far);
                    return mark.next();
                })) {
            reader.awaitBlocked();

            mark.moveTo(4);

            assertThat(reader.result()).isEqualTo(4);
        }
    }

    @Test
    void canBeInterruptedWhileWaiting() throws InterruptedException {
        try (var reader = Background.start(() -> await(3))) {
            reader.awaitBlocked();

            reader.interrupt();

            reader.ended("awaitReadable still waits although its thread was interrupted");
            assertThat(reader.failure()).isInstanceOf(InterruptedException.class);
        }
    }

    @Test
    void aReadOfTheNewestStateDoesNotWait() {
        log.append(Bytes.utf8("a"));
        Deadline passed = Deadline.after(Duration.ZERO);

        assertThat(log.read(0, Consistency.LINEARIZABLE, passed).value())
                .isEqualTo(Bytes.utf8("a"));
    }

    @Test
    void aReadWaitsUntilTheLogIsAsFreshAsWanted() throws InterruptedException {
        log.append(Bytes.utf8("a"));
        try (var reader =
                Background.start(
                        () -> log.read(0, Consistency.atLeast(1), Deadline.never()).value())) {
            reader.awaitBlocked();

            log.append(Bytes.utf8("b"));

            assertThat(reader.result()).isEqualTo(Bytes.utf8("a"));
        }
    }

    @Test
    void aReadThatIsInterruptedFailsAndLeavesTheThreadInterrupted() throws InterruptedException {
        try (var reader =
                Background.start(() -> {
                    try {
                        return "read " + log.read(0, Consistency.atLeast(0), Deadline.never());
                    } catch (LogUnavailableException _) {
                        return Thread.currentThread().isInterrupted() ? "interrupted" : "lost";
                    }
                })) {
            reader.awaitBlocked();

            reader.interrupt();

            assertThat(reader.result()).isEqualTo("interrupted");
        }
    }

    private long await(long offset) throws InterruptedException {
        mark.awaitReadable(offset);
        return mark.next();
    }
}
