package proglog.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import proglog.Background;

/// Kafka's three clients, connected to one cluster. For one thread only.
record Clients(
        Admin admin, KafkaProducer<String, String> producer, KafkaConsumer<String, String> consumer)
        implements AutoCloseable {

    static Clients connect(Properties settings) {
        Properties reading = new Properties();
        reading.putAll(settings);
        reading.putAll(
                Map.of(
                        "allow.auto.create.topics",
                        "false",
                        "fetch.max.wait.ms",
                        "50",
                        "isolation.level",
                        "read_committed"));
        return new Clients(
                Admin.create(settings),
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()),
                new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer()));
    }

    private List<TopicPartition> partitions(String topic) {
        return consumer.partitionsFor(topic).stream()
                .map(one -> new TopicPartition(topic, one.partition()))
                .toList();
    }

    /// All committed records of `topic`; none if there is no such topic.
    List<ConsumerRecord<String, String>> read(String topic) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions(topic));
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        if (!ends.isEmpty()) {
            consumer.assign(ends.keySet());
            consumer.seekToBeginning(ends.keySet());
            Background.until(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
                return ends.entrySet().stream()
                        .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return records;
    }

    /// Their values.
    List<String> values(String topic) {
        return read(topic).stream().map(ConsumerRecord::value).toList();
    }

    /// The latest value of each key in `topic`.
    Map<String, String> table(String topic) {
        Map<String, String> table = new HashMap<>();
        read(topic).forEach(record -> table.put(record.key(), record.value()));
        return table;
    }

    /// The sum of the first offsets of all partitions.
    long deleted(String topic) {
        return sum(consumer.beginningOffsets(partitions(topic)));
    }

    /// The sum of their end offsets.
    long appended(String topic) {
        return sum(consumer.endOffsets(partitions(topic)));
    }

    private static long sum(Map<TopicPartition, Long> offsets) {
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public void close() {
        consumer.close();
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
    }
}
