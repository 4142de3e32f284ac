package proglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/// [HighWaterMark#awaitReadable], and what wakes the threads that wait there.
final class HighWaterMarkTest {

    private static final String NOT_WOKEN =
            "a reader still waits although the mark has moved past its offset: wake all readers";

    private final HighWaterMark mark = new HighWaterMark(3);

    @Test
    void doesNotWaitForAReadableOffset() throws InterruptedException {
        mark.awaitReadable(2, Deadline.after(Duration.ZERO));

        assertThat(mark.next()).isEqualTo(3);
    }

    @Test
    void waitsUntilTheMarkHasMovedPastTheOffset() throws InterruptedException {
        try (var reader = waitFor(4)) {
            reader.awaitBlocked();
            try (var behind = waitFor(3)) { // woken by the same move
                behind.awaitBlocked();
                mark.moveTo(4);
                behind.ended(NOT_WOKEN).result();
            }
            reader.awaitBlocked(); // 4 is the next offset, so there is no record yet

            mark.moveTo(5);

            assertThat(reader.ended(NOT_WOKEN).result()).isEqualTo(5);
        }
    }

    @Test
    void wakesAllWaitingThreads() throws InterruptedException {
        try (var one = waitFor(3);
                var other = waitFor(3)) {
            one.awaitBlocked();
            other.awaitBlocked();

            mark.moveTo(4);

            assertThat(one.ended(NOT_WOKEN).result()).isEqualTo(4);
            assertThat(other.ended(NOT_WOKEN).result()).isEqualTo(4);
        }
    }

    @Test
    void failsWaitingThreadsWhenItCloses() throws InterruptedException {
        try (var reader = waitFor(3)) {
            reader.awaitBlocked();

            mark.close();

            reader.ended("a reader still waits after close: wake it, and let it look at closed");
            assertThat(reader.failure()).isInstanceOf(LogUnavailableException.class);
        }
    }

    @Test
    void failsAtOnceWhenItIsClosed() {
        mark.close();

        assertThatThrownBy(() -> mark.awaitReadable(0))
                .isInstanceOf(LogUnavailableException.class)
                .hasMessage("the log is closed");
    }

    private Background<Long> waitFor(long offset) {
        return Background.start(() -> {
            mark.awaitReadable(offset);
            return mark.next();
        });
    }
}
