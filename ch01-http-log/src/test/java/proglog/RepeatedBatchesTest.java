package proglog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Task 1.5: a log stores a batch once, however often it is sent.
@Tag("task-1.5")
final class RepeatedBatchesTest {

    private static final String SECTION = "see TASKS.md, Task 1.5";

    private final HoldingClock clock = new HoldingClock();
    private final InMemoryLog log = new InMemoryLog(clock);

    @Test
    void answersABatchThatCameBeforeWithItsFirstOffsets() {
        Batch batch = new Batch(List.of(Bytes.utf8("a")), new ProducerSequence(7, 1));
        OffsetRange first = log.append(batch, Deadline.never());

        assertThat(log.append(batch, Deadline.never())).as(SECTION).isEqualTo(first);
        assertThat(log.offsets()).as(SECTION).isEqualTo(new OffsetRange(0, 1));
    }

    @Test
    void storesABatchOnceThatTwoThreadsSendAtTheSameTime() throws Exception {
        Batch batch = new Batch(List.of(Bytes.utf8("a")), new ProducerSequence(7, 1));
        clock.hold();
        var first = Background.start(() -> log.append(batch, Deadline.never()));
        first.awaitBlocked();

        var second = Background.start(() -> log.append(batch, Deadline.never()));
        second.awaitBlocked();
        clock.release();

        assertThat(second.result()).as(SECTION).isEqualTo(first.result());
        assertThat(log.offsets()).as(SECTION).isEqualTo(new OffsetRange(0, 1));
    }
}
