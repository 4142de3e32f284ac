package shop.annotation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@SpringJUnitConfig(Application.class)
@TestPropertySource(properties = {"app.topic=orders", "app.partitions=4"})
@EmbeddedKafka(
        topics = "${app.topic}",
        partitions = 3,
        brokerProperties = "num.partitions=${app.partitions}")
class AttributesTest {

    @Autowired Application application;

    @Test
    void placeholdersAreResolved() {
        assertEquals(3, application.partitions("orders"));
        assertEquals(4, application.partitions("other"));
    }

    @Test
    void theAddressIsAProperty(@Value("${spring.embedded.kafka.brokers}") String servers) {
        assertEquals(application.servers, servers);
    }

    @Nested
    class Inside {

        @Test
        void hasTheSameBroker(@Autowired Application own) {
            assertEquals(application.servers, own.servers);
        }
    }
}
