package shop.annotation;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.beans.factory.annotation.Value;

/** The tests of this package pass with either annotation. This is their only bean. */
class Application {

    @Value("${spring.kafka.bootstrap-servers}")
    String servers;

    private KafkaProducer<String, String> producer() {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    int partitions(String topic) {
        try (var producer = producer()) {
            return producer.partitionsFor(topic).size();
        }
    }

    /** Returns the offset of a new record. */
    long send(String topic) throws Exception {
        try (var producer = producer()) {
            return producer.send(new ProducerRecord<>(topic, 0, "key", "pen")).get().offset();
        }
    }
}
