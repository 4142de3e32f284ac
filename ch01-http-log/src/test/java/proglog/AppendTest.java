package proglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// [InMemoryLog#append], without deadlines and repetitions.
final class AppendTest {

    private final HoldingClock clock = new HoldingClock();
    private final InMemoryLog log = new InMemoryLog(clock);

    @Test
    void givesTheFirstRecordOffsetZero() {
        assertThat(log.append(Bytes.utf8("a"))).isZero();
    }

    @Test
    void givesEachRecordTheNextOffset() {
        log.append(Bytes.utf8("a"));

        assertThat(log.append(Bytes.utf8("b"))).isEqualTo(1);
        assertThat(log.append(Bytes.utf8("c"))).isEqualTo(2);
    }

    @Test
    void givesABatchConsecutiveOffsets() {
        log.append(Bytes.utf8("a"));

        OffsetRange batch = log.append(List.of(Bytes.utf8("b"), Bytes.utf8("c")));

        assertThat(batch).isEqualTo(new OffsetRange(1, 3));
        assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 3));
    }

    @Test
    void letsOneThreadAppendAtATime() throws Exception {
        clock.hold();
        var first = Background.start(() -> log.append(Bytes.utf8("a")));
        first.awaitBlocked(); // it has its offset, but has not stored the record yet

        var second = Background.start(() -> log.append(Bytes.utf8("b")));
        second.awaitBlocked();
        clock.release();

        assertThat(first.result()).isZero();
        assertThat(second.result()).isEqualTo(1);
    }

    @Test
    void showsNoRecordBeforeItIsStored() throws Exception {
        clock.hold();
        var writer = Background.start(() -> log.append(Bytes.utf8("a")));
        writer.awaitBlocked(); // it looks at the clock, and has stored nothing yet

        OffsetRange before = log.offsets();
        clock.release();

        assertThat(writer.result()).isZero();
        assertThat(before.next()).as("the mark before the first record was stored").isZero();
        assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 1));
    }

    @Test
    void neverGivesARecordAnEarlierTimeThanTheOneBefore() {
        SettableClock wrong = new SettableClock();
        InMemoryLog log = new InMemoryLog(wrong);
        log.append(Bytes.utf8("a"));
        wrong.advance(Duration.ofHours(-1));

        log.append(Bytes.utf8("b"));
        wrong.advance(Duration.ofHours(2));
        log.append(Bytes.utf8("c"));

        Instant first = log.read(0).appendedAt();
        assertThat(log.read(1).appendedAt()).isEqualTo(first);
        assertThat(log.read(2).appendedAt()).isEqualTo(first.plus(Duration.ofHours(1)));
    }

    @Test
    void appendsNothingAfterClose() {
        log.close();

        assertThatThrownBy(() -> log.append(Bytes.utf8("a")))
                .isInstanceOf(LogUnavailableException.class);
    }
}
