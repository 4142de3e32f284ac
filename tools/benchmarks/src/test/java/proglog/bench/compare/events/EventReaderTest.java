package proglog.bench.compare.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class EventReaderTest {

    private static final TopicPartition BUSY = new TopicPartition("t", 0);
    private static final TopicPartition EMPTY = new TopicPartition("t", 1);

    // The partition grows from offset 5 to offset 8, and each poll returns one of `offsets`.
    private static EventReader readerOf(long... offsets) {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
        consumer.assign(List.of(BUSY, EMPTY));
        consumer.updateEndOffsets(Map.of(BUSY, 5L, EMPTY, 0L));
        EventReader reader = new EventReader(consumer);
        consumer.updateEndOffsets(Map.of(BUSY, 8L));
        for (long offset : offsets) {
            var record = new ConsumerRecord<>("t", 0, offset, new byte[0], new byte[0]);
            consumer.schedulePollTask(() -> consumer.addRecord(record));
        }
        return reader;
    }

    @Test
    void finishesAPassAlthoughTheTimeIsOver() throws IOException {
        assertThat(readerOf(5, 6, 7).read(3, Duration.ZERO)).isEqualTo(3);
    }

    @Test
    void findsAMissingRecordInALaterPass() {
        assertThatThrownBy(() -> readerOf(5, 6, 7, 5, 7).read(3, Duration.ofHours(1)))
                .hasMessage("3 records were acknowledged, and 2 read");
    }

    @Test
    void findsARecordThatWasStoredTwice() {
        assertThatThrownBy(() -> readerOf(5, 6, 7).read(2, Duration.ZERO))
                .hasMessage("2 records were acknowledged, and 3 read");
    }

    @Test
    void failsWhenRecordsStopComing() {
        assertThatThrownBy(() -> readerOf(5).read(3, Duration.ZERO))
                .hasMessageStartingWith("no record came after 1,");
    }
}
