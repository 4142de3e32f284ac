package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.Commands.batch;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.HighWaterMark;
import proglog.InMemoryLog;
import proglog.LogCursor;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;

/// A node that stands still serves what it has, and sends readers away for the rest.
final class StandstillTest {

    private final CommitLog ours = new InMemoryLog();
    private final CommitLog theirs = new InMemoryLog();
    private final HighWaterMark mark = new HighWaterMark(1);
    private final AtomicInteger looks = new AtomicInteger();
    private final CommitLog served =
            new Standstill(mark, this::others, Duration.ofMillis(10)).guard(ours);

    private List<CommitLog> others() {
        looks.incrementAndGet();
        return List.of(theirs);
    }

    @BeforeEach
    void append() {
        ours.append(Bytes.utf8("a"));
        theirs.append(Bytes.utf8("a"));
    }

    @Test
    void endsAStreamAtItsEndWhenAnotherNodeHasMore() throws InterruptedException {
        theirs.append(Bytes.utf8("b"));

        try (LogCursor cursor = served.follow(0)) {
            assertThat(cursor.next().offset()).isZero();
            assertThatThrownBy(cursor::next)
                    .isInstanceOf(LogUnavailableException.class)
                    .hasMessage(
                            "this node is stalled at offset 1, and another node is at 2: read from"
                                    + " that node");
        }
        assertThat(served.read(0).offset()).isZero();
        assertThatThrownBy(() -> served.read(1)).isInstanceOf(LogUnavailableException.class);
        assertThatThrownBy(() -> served.offsetAt(Instant.MAX))
                .isInstanceOf(LogUnavailableException.class);
        assertThatThrownBy(() -> served.read(1, Consistency.LINEARIZABLE, Deadline.never()))
                .isInstanceOf(OffsetOutOfRangeException.class);
        assertThatThrownBy(() -> served.read(2)).isInstanceOf(OffsetOutOfRangeException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void waitsAtTheEndWhileNoOtherNodeHasMore(boolean isReachable) throws InterruptedException {
        if (!isReachable) {
            theirs.close();
        }

        try (LogCursor cursor = served.follow(1);
                var next = Background.start(cursor::next)) {
            Background.until(() -> looks.get() > 3);
            ours.append(Bytes.utf8("b"));
            mark.moveTo(2);

            assertThat(next.result().offset()).isEqualTo(1);
        }
    }

    @Test
    void isTheLogItselfInEveryOtherRespect() throws InterruptedException {
        assertThat(served.append(Bytes.utf8("b"))).isEqualTo(1);
        assertThat(served.appender().begin(batch("c"), Deadline.never()).await())
                .isEqualTo(new OffsetRange(2, 3));
        mark.moveTo(4);

        assertThat(served.offsets()).isEqualTo(new OffsetRange(0, 3));
        assertThat(served.offsetAt(Instant.MAX)).isEqualTo(3);
        try (LogCursor cursor = served.follow(2)) {
            assertThat(cursor.isReady()).isTrue();
            assertThat(cursor.next().offset()).isEqualTo(2);
            assertThat(cursor.isReady()).isFalse();
        }
        served.close();
        assertThatThrownBy(() -> ours.read(0)).isInstanceOf(LogUnavailableException.class);
    }
}
