package proglog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// A log stores a batch once, however often it is sent.
final class RepeatedBatchesTest {

    private final HoldingClock clock = new HoldingClock();
    private final InMemoryLog log = new InMemoryLog(clock);

    @Test
    void answersABatchThatCameBeforeWithItsFirstOffsets() {
        Batch batch = new Batch(List.of(Bytes.utf8("a")), new ProducerSequence(7, 1));
        OffsetRange first = log.append(batch, Deadline.never());

        assertThat(log.append(batch, Deadline.never())).isEqualTo(first);
        assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 1));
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

        assertThat(second.result()).isEqualTo(first.result());
        assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 1));
    }
}
