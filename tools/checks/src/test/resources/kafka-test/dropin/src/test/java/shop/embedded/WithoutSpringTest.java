package shop.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import proglog.kafkatest.TestBroker;

@EmbeddedKafka(topics = "orders")
class WithoutSpringTest {

    @Test
    void theBrokerIsAParameter(EmbeddedKafkaBroker kafka) {
        assertEquals(List.of(), TestBroker.at(kafka.getBrokersAsString()).records("orders"));
    }

    @Test
    void aBrokerByHandHasNoServerOfKafkas() {
        var kafka = new EmbeddedKafkaKraftBroker(1, 1);
        kafka.brokerListProperty("shop.kafka").afterPropertiesSet();
        String servers = kafka.getBrokersAsString();

        assertEquals(servers, System.getProperty("shop.kafka"));
        var unserved = assertThrows(UnsupportedOperationException.class, kafka::getCluster);
        assertTrue(unserved.getMessage().contains("-Dproglog.dropin=false"));
        kafka.destroy();
        assertThrows(IllegalArgumentException.class, () -> TestBroker.at(servers));
    }

    @Test
    void aBrokerWithSaslFails() {
        var kafka =
                new EmbeddedKafkaKraftBroker(1, 1)
                        .brokerProperties(Map.of("listeners", "SASL_PLAINTEXT://localhost:9092"));

        var unserved = assertThrows(IllegalStateException.class, kafka::afterPropertiesSet);
        assertTrue(unserved.getMessage().contains("-Dproglog.dropin=false"));
    }
}
