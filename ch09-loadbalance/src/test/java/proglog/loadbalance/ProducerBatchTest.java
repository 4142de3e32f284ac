package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.ProducerSequence;

/// What fits into a batch, and for how long it may be sent.
final class ProducerBatchTest {
    private final PendingSend<OffsetRange> send = PendingSend.awaited(List.of(Bytes.utf8("a")));
    private final int bytes = (int) send.bytes();
    private final ProducerBatch batch = batch(1);

    private ProducerBatch batch(long sequence) {
        var made =
                new ProducerBatch(3, new ProducerSequence(7, sequence), 100, Duration.ofNanos(50));
        made.add(send);
        return made;
    }

    @Test
    void takesSendsUpToItsSize() {
        assertThat(batch.bytes()).isEqualTo(bytes).isGreaterThan(1);
        assertThat(batch.hasRoom(send, 2 * bytes)).isTrue();
        assertThat(batch.hasRoom(send, 2 * bytes - 1)).isFalse();
        assertThat(batch.isFull(bytes)).isTrue();
        assertThat(batch.isFull(bytes + 1)).isFalse();
    }

    @Test
    void takesAsManyValuesAsARequestHolds() {
        assertThat(batch.hasRoom(empty(99_999), Integer.MAX_VALUE)).isTrue();
        assertThat(batch.hasRoom(empty(100_000), Integer.MAX_VALUE)).isFalse();
    }

    private static PendingSend<OffsetRange> empty(int values) {
        return PendingSend.ofAll(Collections.nCopies(values, Bytes.EMPTY));
    }

    @Test
    void knowsWhoseSendsItHas() {
        PendingSend<Long> other = PendingSend.of(Bytes.EMPTY);
        assertThat(batch.hasOnly(send.result())).isTrue();
        assertThat(batch.hasOnly(other.result())).isFalse();
        assertThat(batch.hasCallbacks()).isFalse();

        batch.add(other);

        assertThat(batch.hasOnly(send.result())).isFalse();
        assertThat(batch.hasCallbacks()).isTrue();
    }

    @Test
    void agesFromItsFirstSend() {
        assertThat(batch.age(120)).isEqualTo(Duration.ofNanos(20));
        assertThat(batch.isExpired(149)).isFalse();
        assertThat(batch.isExpired(150)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"64, true", "65, false"})
    void isNotRetriedAfterAPauseIfItCouldPassForANewProducers(long sequence, boolean isLost) {
        ProducerBatch sent = batch(sequence);
        sent.toBatch();
        sent.markOutcomeUnknown();

        sent.paused();

        assertThat(sent.isUnrepeatable()).isEqualTo(isLost);
    }
}
