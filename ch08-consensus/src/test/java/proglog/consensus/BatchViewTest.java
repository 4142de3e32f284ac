package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.Commands.batch;

import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.ProducerSequence;

final class BatchViewTest {

    private static final long TIME_NANOS = 5_000_000;

    @Test
    void showsTheHeaderAndTheFirstValue() {
        Bytes command = Commands.command(batch("one", "three"), TIME_NANOS);

        BatchView view = BatchView.of(command).orElseThrow();

        assertThat(view.command()).isEqualTo(command);
        assertThat(view.isPacked()).isFalse();
        assertThat(view.count()).isEqualTo(2);
        assertThat(view.timeMillis()).isEqualTo(5);
        assertThat(view.first()).isEqualTo(Bytes.utf8("one"));
        assertThat(BatchView.of(command.slice(0, BatchCommand.LENGTHS))).isEmpty();
        assertThat(BatchView.of(Bytes.wrap(new byte[100]))).isEmpty();
        assertThatThrownBy(() -> view.pack(3)).hasMessage("cannot encode 2 values as 3 records");
    }

    @Test
    void aPackedBatchKeepsItsProducerItsTimeAndItsValue() {
        Bytes command = Commands.command(Commands.numbered(3, "abc"), TIME_NANOS);
        BatchView view = BatchView.of(command).orElseThrow();

        BatchView packed = BatchView.of(view.pack(3).command()).orElseThrow();

        assertThat(packed.isPacked()).isTrue();
        assertThat(packed.first()).isEqualTo(Bytes.utf8("abc"));
        assertThat(BatchCommand.decode(packed.command()))
                .returns(3, BatchCommand::count)
                .returns(TIME_NANOS, BatchCommand::timeNanos)
                .returns(new ProducerSequence(7, 3), BatchCommand::sequence);
        assertThat(view.pack(1).count()).isOne();
        assertThatThrownBy(() -> view.pack(0)).hasMessage("cannot encode 1 values as 0 records");
    }
}
