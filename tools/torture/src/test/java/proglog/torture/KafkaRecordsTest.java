package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import proglog.loadbalance.Message;

final class KafkaRecordsTest {

    @Test
    void everyShapeOfRecordIsTheSameForBothProtocols() {
        for (long number = 0; number < 21; number++) {
            Message expected = KafkaRecords.message(number);
            var sent = KafkaRecords.toSend("t", 0, number);
            var received = new ConsumerRecord<>("t", 0, 0, sent.key(), sent.value());
            sent.headers().forEach(received.headers()::add);

            assertThat(KafkaRecords.received(received)).isEqualTo(expected);
            assertThat(Message.ofEnvelope(expected.toEnvelope())).isEqualTo(expected);
        }
    }

    @Test
    void theSeedOrdersAllCodecs() {
        assertThat(KafkaRecords.codecs(1))
                .containsExactlyInAnyOrder("none", "gzip", "snappy", "lz4", "zstd")
                .isEqualTo(KafkaRecords.codecs(1))
                .isNotEqualTo(KafkaRecords.codecs(2));
    }
}
