package proglog.torture;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.loadbalance.Message;

/// What Kafka's producers send. A record's value is a number, which determines its key and headers,
/// so every reader can check all of the record.
final class KafkaRecords {

    private KafkaRecords() {}

    /// All values of `compression.type`, in the order of `seed`.
    static List<String> codecs(long seed) {
        List<String> codecs = new ArrayList<>(List.of("none", "gzip", "snappy", "lz4", "zstd"));
        Collections.shuffle(codecs, new Random(seed));
        return List.copyOf(codecs);
    }

    /// The record of `number`. Some records have no key, no header, or a repeated header without a
    /// value.
    static Message message(long number) {
        Message message = Message.of(value(number));
        if (number % 7 != 0) {
            message = message.withKey("key-" + number);
        }
        if (number % 3 != 0) {
            message = message.withHeader("trace", Long.toHexString(number));
        }
        return number % 3 == 2 ? message.withHeader("trace", Bytes.NULL) : message;
    }

    /// The same for a producer.
    static ProducerRecord<byte[], Long> toSend(String topic, int partition, long number) {
        Message message = message(number);
        byte[] key = array(message.key().orElse(Bytes.NULL));
        var record = new ProducerRecord<>(topic, partition, key, number);
        message.headers()
                .forEach(header -> record.headers().add(header.getKey(), array(header.getValue())));
        return record;
    }

    /// What a consumer has received.
    static Message received(ConsumerRecord<byte[], Long> record) {
        Message message = Message.of(value(record.value())).withKey(bytes(record.key()));
        for (Header header : record.headers()) {
            message = message.withHeader(header.key(), bytes(header.value()));
        }
        return message;
    }

    static Bytes value(long number) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    private static byte @Nullable [] array(Bytes bytes) {
        return bytes.isNull() ? null : bytes.toByteArray();
    }

    private static Bytes bytes(byte @Nullable [] array) {
        return array == null ? Bytes.NULL : Bytes.wrap(array);
    }
}
