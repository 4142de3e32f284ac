package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.topics.partition.KafkaBatch;
import proglog.topics.partition.KafkaHeader;
import proglog.topics.replicas.Replica.Values;

final class EnvelopedLogTest {

    @Test
    void aClientCannotForgeAKafkaBatch() {
        SimpleRecord record = new SimpleRecord(1000, new byte[100]);
        MemoryRecords sent = MemoryRecords.withRecords(Compression.NONE, record, record, record);
        Bytes batch =
                KafkaBatch.validate(sent.buffer(), KafkaBatch.MAX_WEIGHT)
                        .toBatch()
                        .values()
                        .getFirst();
        assertThat(KafkaHeader.in(batch)).isPresent();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> EnvelopedLog.stored(batch, Values.ENVELOPES));
        assertThat(KafkaHeader.in(EnvelopedLog.stored(batch, Values.PLAIN))).isEmpty();
    }
}
