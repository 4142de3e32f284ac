package proglog.topics.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.OffsetRange;
import proglog.topics.transactions.PartitionTransactions.Outcome;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;

/// Where the committed records of a partition end, for a reader and for its lag.
final class CommittedEndTest {

    private static final OffsetRange HELD = new OffsetRange(0, 4);

    private PartitionTransactions transactions = new PartitionTransactions(() -> 0);

    private static ProducerEpoch producer(long id) {
        return ProducerEpoch.newBuilder().setId(id).build();
    }

    private void mark(long id, Marker.Kind kind) {
        var marker = Marker.newBuilder().setKind(kind).setProducer(producer(id)).setNumber(1);
        transactions.apply(ByteBuffer.wrap(marker.build().toByteArray()));
    }

    @Test
    void aCommittedRecordBehindAnOpenTransactionIsLagButCannotBeRead() throws IOException {
        transactions.applied(new OffsetRange(0, 1), Optional.empty());
        for (long id = 1; id <= 3; id++) {
            mark(id, Marker.Kind.KIND_BEGIN);
            transactions.applied(new OffsetRange(id, id + 1), Optional.of(producer(id)));
        }
        assertThat(transactions.committedEnd()).hasValue(1);

        mark(2, Marker.Kind.KIND_COMMIT);
        mark(3, Marker.Kind.KIND_ABORT);
        byte[] snapshot = transactions.snapshot();
        transactions = new PartitionTransactions(() -> 0);
        transactions.restore(snapshot, 0);
        transactions.restored(4);
        assertThat(transactions.committedEnd()).hasValue(3);
        assertThat(transactions.readable(HELD)).isEqualTo(new OffsetRange(0, 1));
        assertThat(transactions.outcome(1)).isEqualTo(Outcome.UNDECIDED);
        assertThat(transactions.outcome(2)).isEqualTo(Outcome.COMMITTED);
        assertThat(transactions.outcome(3)).isEqualTo(Outcome.ABORTED);

        mark(1, Marker.Kind.KIND_COMMIT);
        assertThat(transactions.committedEnd()).hasValue(3);
        assertThat(transactions.readable(HELD)).isEqualTo(new OffsetRange(0, 3));
        assertThat(transactions.readable(new OffsetRange(4, 4)).isEmpty()).isTrue();
    }
}
