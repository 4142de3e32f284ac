package shop;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Writes an invoice for each order.
record Billing(String servers) {

    void billNextOrders() throws ExecutionException, InterruptedException {
        try (Writer writer = new Writer(servers);
                KafkaConsumer<String, String> consumer = consumer()) {
            consumer.subscribe(List.of("orders"));
            ConsumerRecords<String, String> orders = consumer.poll(Duration.ofSeconds(10));
            for (ConsumerRecord<String, String> order : orders) {
                writer.write("invoices", order.value());
            }
            consumer.commitSync();
        }
    }

    private KafkaConsumer<String, String> consumer() {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", servers);
        settings.put("group.id", "billing");
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", false);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }
}
