package proglog.torture.transactions;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// A record that a consumer with `read_committed` got. Immutable.
///
/// @param time when the consumer's poll had returned
record Seen(TopicPartition partition, long offset, WriteId id, long time) {

    static Seen of(ConsumerRecord<String, String> record, long time) {
        return new Seen(
                new TopicPartition(record.topic(), record.partition()),
                record.offset(),
                WriteId.parse(String.valueOf(record.value())),
                time);
    }

    @Override
    public String toString() {
        return "%s at %s@%s".formatted(id, partition, offset);
    }
}
