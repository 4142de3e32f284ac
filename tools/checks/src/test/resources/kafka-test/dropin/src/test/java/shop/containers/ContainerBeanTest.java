package shop.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Bean;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.utility.DockerImageName;
import shop.Shop;

@SpringBootTest
class ContainerBeanTest {

    @TestConfiguration
    static class Containers {
        @Bean
        @ServiceConnection
        ConfluentKafkaContainer kafka() {
            return new ConfluentKafkaContainer(
                    DockerImageName.parse("confluentinc/cp-kafka:7.8.0"));
        }
    }

    @Test
    void bills(@Autowired Shop shop) throws Exception {
        assertEquals("pen", shop.order("pen"));
    }
}
