package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import proglog.OffsetRange;
import proglog.topics.v1.PartitionEntry;

final class ActiveProducerTest {

    @Test
    void hasTheLastRecordOfEachProducerAlsoWhenItsSequenceWraps() {
        Sequences sequences = new Sequences(PartitionEntry.getDefaultInstance());
        sequences.applied(new Stamp(7, (short) 0, 0, 0), new OffsetRange(0, 10), 0, 0);
        sequences.applied(
                new Stamp(8, (short) 2, Integer.MAX_VALUE, 0), new OffsetRange(10, 13), 0, 0);
        sequences.applied(new Stamp(7, (short) 0, 10, 0), new OffsetRange(13, 15), 0, 0);

        assertThat(ActiveProducer.latestOf(sequences))
                .containsExactly(
                        new ActiveProducer(8, (short) 2, 1, 12),
                        new ActiveProducer(7, (short) 0, 11, 14));
    }
}
