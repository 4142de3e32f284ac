package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BatchTableTest {

    private final BatchTable table = new BatchTable();

    private static BatchTable.Row row(long producer, long offset, int hour) {
        return new BatchTable.Row(producer, (short) 3, (int) offset, 1, offset, hour, 0xFFFE);
    }

    @Test
    void keepsTheLastFiveBatchesOfEachProducerWhileItGrows() {
        for (int offset = 0; offset < 800; offset++) {
            table.add(row(offset % 100, offset, 9));
        }

        assertThat(table.size()).isEqualTo(500);
        assertThat(table.bytes()).isBetween(500 * 42L, 500 * 64L);
        assertThat(table.of(7))
                .map(BatchTable.Row::offset)
                .containsExactly(307L, 407L, 507L, 607L, 707L);
        assertThat(table.latest(2)).containsExactly(row(98, 798, 9), row(99, 799, 9));
    }

    @Test
    void expiresABatchAfterADayAndDatesAnUndatedOne() {
        List<BatchTable.Row> expired = new ArrayList<>();
        table.add(row(1, 0, 100));
        table.add(row(2, 1, 101));
        assertThat(table.isDue(124)).isFalse();
        assertThat(table.isDue(125)).isTrue();
        table.add(row(3, 2, BatchTable.UNDATED));

        table.expire(125, expired::add);

        assertThat(expired).containsExactly(row(1, 0, 100));
        assertThat(table.latest(9)).containsExactly(row(2, 1, 101), row(3, 2, 125));
    }
}
