package proglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/// [InMemoryLog#follow].
final class FollowTest {

    private final InMemoryLog log = new InMemoryLog();

    @Test
    void readsOneRecordAfterTheOther() throws InterruptedException {
        log.append(Bytes.utf8("a"));
        log.append(Bytes.utf8("b"));

        try (LogCursor cursor = log.follow(0)) {
            assertThat(cursor.next().offset()).isEqualTo(0);
            assertThat(cursor.next().offset()).isEqualTo(1);
            assertThat(cursor.isReady()).isFalse();
        }
    }

    @Test
    void waitsAtTheEnd() throws InterruptedException {
        try (LogCursor cursor = log.follow(0);
                var reader = Background.start(cursor::next)) {
            reader.awaitBlocked();

            log.append(Bytes.utf8("a"));

            reader.ended(
                    "a cursor still waits for a record that is there: does store move the mark?");
            assertThat(reader.result().value()).isEqualTo(Bytes.utf8("a"));
        }
    }

    @Test
    void refusesANegativeOffset() {
        assertThatThrownBy(() -> log.follow(-1))
                .isInstanceOf(OffsetOutOfRangeException.class)
                .hasMessage("offset -1 is outside [0, 0)");
    }

    @Test
    void refusesToFollowAClosedLog() {
        log.close();

        assertThatThrownBy(() -> log.follow(0)).isInstanceOf(LogUnavailableException.class);
    }

    @Test
    void mapsRecords() throws InterruptedException {
        log.append(Bytes.utf8("a"));

        try (LogCursor shifted = log.follow(0).map(FollowTest::moved)) {
            assertThat(shifted.isReady()).isTrue();
            assertThat(shifted.next().offset()).isEqualTo(100);
        }
    }

    private static LogRecord moved(LogRecord found) {
        return new LogRecord(found.offset() + 100, found.appendedAt(), found.value());
    }
}
