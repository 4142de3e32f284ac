package proglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Task 1.1: [InMemoryLog#append], without deadlines and repetitions.
@Tag("task-1.1")
final class AppendTest {

    private static final String SECTION = "see TASKS.md, Task 1.1";

    private final HoldingClock clock = new HoldingClock();
    private final InMemoryLog log = new InMemoryLog(clock);

    @Test
    void givesTheFirstRecordOffsetZero() {
        assertThat(log.append(Bytes.utf8("a"))).as(SECTION).isZero();
    }

    @Test
    void givesEachRecordTheNextOffset() {
        log.append(Bytes.utf8("a"));

        assertThat(log.append(Bytes.utf8("b"))).as(SECTION).isEqualTo(1);
        assertThat(log.append(Bytes.utf8("c"))).as(SECTION).isEqualTo(2);
    }

    @Test
    void givesABatchConsecutiveOffsets() {
        log.append(Bytes.utf8("a"));

        OffsetRange batch = log.append(List.of(Bytes.utf8("b"), Bytes.utf8("c")));

        assertThat(batch).as(SECTION).isEqualTo(new OffsetRange(1, 3));
        assertThat(log.offsets()).as(SECTION).isEqualTo(new OffsetRange(0, 3));
    }

    @Test
    void letsOneThreadAppendAtATime() throws Exception {
        clock.hold();
        var first = Background.start(() -> log.append(Bytes.utf8("a")));
        first.awaitBlocked(); // it has its offset, but has not stored the record yet

        var second = Background.start(() -> log.append(Bytes.utf8("b")));
        second.awaitBlocked();
        clock.release();

        assertThat(first.result()).as(SECTION).isZero();
        assertThat(second.result()).as(SECTION).isEqualTo(1);
    }

    @Test
    void showsNoRecordBeforeItIsStored() throws Exception {
        clock.hold();
        var writer = Background.start(() -> log.append(Bytes.utf8("a")));
        writer.awaitBlocked(); // it looks at the clock, and has stored nothing yet

        OffsetRange before = log.offsets();
        clock.release();

        assertThat(writer.result()).as(SECTION).isZero();
        assertThat(before.next()).as("the mark before the first record was stored").isZero();
        assertThat(log.offsets()).as(SECTION).isEqualTo(new OffsetRange(0, 1));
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
        assertThat(log.read(1).appendedAt()).as(SECTION).isEqualTo(first);
        assertThat(log.read(2).appendedAt()).as(SECTION).isEqualTo(first.plus(Duration.ofHours(1)));
    }

    @Test
    void appendsNothingAfterClose() {
        log.close();

        assertThatThrownBy(() -> log.append(Bytes.utf8("a")))
                .as(SECTION)
                .isInstanceOf(LogUnavailableException.class);
    }
}
