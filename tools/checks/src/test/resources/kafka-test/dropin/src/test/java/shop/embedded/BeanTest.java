package shop.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.utils.KafkaTestUtils;
import proglog.kafkatest.Fault;
import proglog.kafkatest.TestBroker;
import shop.Shop;

@SpringBootTest
@EmbeddedKafka(topics = "orders", count = 3, brokerProperties = "default.replication.factor=3")
class BeanTest {

    @Autowired EmbeddedKafkaBroker kafka;

    @Test
    void theBeanAddsAndConsumesTopics(@Autowired KafkaTemplate<String, String> template) {
        NewTopic invoices = new NewTopic("invoices", 1, (short) 3);
        kafka.addTopics(invoices);
        template.send("invoices", "pen");

        Map<String, Object> settings =
                Map.of("bootstrap.servers", kafka.getBrokersAsString(), "group.id", "test");
        var text = new StringDeserializer();
        try (var consumer = new KafkaConsumer<>(settings, text, text)) {
            kafka.consumeFromAnEmbeddedTopic(consumer, "invoices");
            assertEquals("pen", KafkaTestUtils.getSingleRecord(consumer, "invoices").value());
        }
        assertEquals(Set.of("orders", "invoices"), kafka.getTopics());
        assertThrows(IllegalArgumentException.class, () -> kafka.addTopics(invoices));
        assertNotNull(kafka.addTopicsWithResults("orders").get("orders"));
    }

    @Test
    void aTestReachesTheBrokerBehindTheBean(@Autowired Shop shop) throws Exception {
        TestBroker broker = TestBroker.at(kafka.getBrokersAsString());
        Fault lost = broker.on("Produce").topic("orders").loseResponse();

        assertEquals("ink", shop.order("ink"));

        broker.awaitProcessed("billing");
        assertEquals(1, lost.hits());
    }
}
