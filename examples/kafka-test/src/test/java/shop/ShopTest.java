package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import proglog.kafkatest.Fault;
import proglog.kafkatest.TestBroker;
import proglog.kafkatest.WithTestBroker;

@WithTestBroker(topics = {"orders", "invoices"}, partitions = 1)
class ShopTest {

    @Test
    void aLostAcknowledgementWritesNoDuplicate(TestBroker broker) throws Exception {
        Fault lost = broker.on("Produce").topic("orders").loseResponse();

        try (Writer writer = new Writer(broker.bootstrapServers())) {
            writer.write("orders", "pen");
        }

        assertEquals(1, lost.hits());
        assertEquals(1, count(broker, "orders", "pen"));
    }

    @Test
    void aRejectedWriteFails(TestBroker broker) {
        broker.on("Produce").topic("orders").respondWith("TOPIC_AUTHORIZATION_FAILED");

        try (Writer writer = new Writer(broker.bootstrapServers())) {
            assertThrows(ExecutionException.class, () -> writer.write("orders", "ink"));
        }
    }

    @Test
    void anOrderIsBilledAfterBillingHasFailed(TestBroker broker) throws Exception {
        try (Writer writer = new Writer(broker.bootstrapServers())) {
            writer.write("orders", "lamp");
        }
        Billing billing = new Billing(broker.bootstrapServers());
        broker.on("Produce").topic("invoices").respondWith("POLICY_VIOLATION");
        assertThrows(ExecutionException.class, billing::billNextOrders);

        billing.billNextOrders();

        assertEquals(1, count(broker, "invoices", "lamp"));
    }

    private static int count(TestBroker broker, String topic, String value) {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrapServers());
        TopicPartition partition = new TopicPartition(topic, 0);
        var text = new StringDeserializer();
        try (var consumer = new KafkaConsumer<>(settings, text, text)) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            int count = 0;
            while (consumer.position(partition) < end) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
                    count += record.value().equals(value) ? 1 : 0;
                }
            }
            return count;
        }
    }
}
