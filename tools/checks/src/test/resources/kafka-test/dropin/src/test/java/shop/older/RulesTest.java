package shop.older;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import org.junit.ClassRule;
import org.junit.Test;
import org.springframework.kafka.test.EmbeddedKafkaZKBroker;
import org.springframework.kafka.test.rule.EmbeddedKafkaRule;
import org.testcontainers.kafka.KafkaContainer;
import proglog.kafkatest.TestBroker;

/** Only spring-kafka-test 3 and Testcontainers 1 have rules for JUnit 4, and ZooKeeper. */
public class RulesTest {

    @ClassRule public static final EmbeddedKafkaRule RULE = new EmbeddedKafkaRule(1, true, "orders");
    @ClassRule public static final KafkaContainer KAFKA = new KafkaContainer("apache/kafka:3.9.1");

    @Test
    public void theContainerRuns() {
        TestBroker broker = TestBroker.at(KAFKA.getBootstrapServers());

        broker.send("orders", "key", "pen");

        assertEquals(1, broker.records("orders").size());
        assertThrows(UnsupportedOperationException.class, () -> KAFKA.execInContainer("ls"));
    }

    @Test
    public void theBrokerStopsAndRestarts() throws Exception {
        var kafka = (EmbeddedKafkaZKBroker) RULE.getEmbeddedKafka();
        TestBroker broker = TestBroker.at(kafka.getBrokersAsString());

        kafka.bounce(kafka.getBrokerAddress(0));
        assertThrows(IllegalStateException.class, () -> broker.records("orders"));
        kafka.restart(0);

        assertEquals(0, broker.records("orders").size());
        assertThrows(UnsupportedOperationException.class, kafka::getKafkaServers);
    }

    @Test
    public void aFixedPortIsObeyed() {
        String servers;
        try (TestBroker other = TestBroker.start()) {
            servers = other.bootstrapServers().replace("localhost", "127.0.0.1");
        }
        var kafka = new EmbeddedKafkaZKBroker(1).kafkaPorts(Integer.parseInt(servers.split(":")[1]));

        kafka.afterPropertiesSet();

        assertEquals(servers, kafka.getBrokersAsString());
        kafka.destroy();
    }
}
