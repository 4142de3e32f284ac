package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Kafka's clients of a `broker`. They use partition 0 of each topic.
record Clients(TestBroker broker) {

    static void await(BooleanSupplier condition) {
        Instant end = Instant.now().plusSeconds(60);
        while (!condition.getAsBoolean()) {
            assertThat(Instant.now()).as("the condition is still false").isBefore(end);
            LockSupport.parkNanos(1_000_000);
        }
    }

    private Map<String, Object> settings(Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(more);
        all.put("bootstrap.servers", broker.bootstrapServers());
        return all;
    }

    Admin admin() {
        return Admin.create(settings(Map.of()));
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        return new KafkaProducer<>(settings(more), new StringSerializer(), new StringSerializer());
    }

    static ProducerRecord<String, String> record(String topic, String value) {
        return new ProducerRecord<>(topic, 0, "key", value);
    }

    void send(String topic, String value, Map<String, Object> more)
            throws InterruptedException, ExecutionException {
        try (var producer = producer(more)) {
            producer.send(record(topic, value)).get();
        }
    }

    KafkaConsumer<String, String> consumer(String... topics) {
        Map<String, Object> own =
                Map.of(
                        "group.id",
                        topics[0],
                        "enable.auto.commit",
                        false,
                        "auto.offset.reset",
                        "earliest");
        var consumer =
                new KafkaConsumer<>(
                        settings(own), new StringDeserializer(), new StringDeserializer());
        consumer.assign(
                List.of(topics).stream().map(topic -> new TopicPartition(topic, 0)).toList());
        return consumer;
    }

    List<String> values(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        try (var consumer = consumer(topic)) {
            consumer.seek(partition, 0);
            long end = consumer.endOffsets(List.of(partition)).values().iterator().next();
            await(() -> {
                consumer.poll(Duration.ofMillis(10)).forEach(one -> values.add(one.value()));
                return consumer.position(partition) >= end;
            });
        }
        return values;
    }
}
