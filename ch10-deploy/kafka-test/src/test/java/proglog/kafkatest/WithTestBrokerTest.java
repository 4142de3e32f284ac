package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

@Tag("seconds")
@WithTestBroker(topics = "declared", partitions = 3, bootstrapServersProperty = "shop.kafka")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class WithTestBrokerTest {

    private final TestBroker outer;

    WithTestBrokerTest(TestBroker outer) {
        this.outer = outer;
    }

    @Test
    @Order(1)
    void hasTheTopicsAndSetsTheProperties() {
        try (var producer = new Clients(outer).producer(Map.of())) {
            assertThat(producer.partitionsFor("declared")).hasSize(3);
            assertThat(producer.partitionsFor("on-first-use")).hasSize(3);
        }
        assertThat(System.getProperty("shop.kafka"))
                .isEqualTo(System.getProperty("spring.kafka.bootstrap-servers"))
                .isEqualTo(System.getProperty("kafka.bootstrap.servers"))
                .isEqualTo(outer.bootstrapServers());
        outer.onAny().always().disconnect();
    }

    @Test
    @Order(2)
    void theNextTestMeetsNoRule() {
        assertThat(outer.onAny().always().disconnect().hits()).isZero();
    }

    @Nested
    @WithTestBroker(partitions = 3)
    final class WithTheSameSettings {

        @Test
        void sharesTheBroker(TestBroker broker) {
            assertThat(broker).isSameAs(outer);
        }
    }

    @Nested
    @WithTestBroker(ownBroker = true)
    final class WithItsOwn {

        @Test
        void hasAnotherBroker(TestBroker broker) throws Exception {
            try (var admin = new Clients(broker).admin()) {
                assertThat(admin.listTopics().names().get()).isEmpty();
            }
            assertThat(System.getProperty("kafka.bootstrap.servers"))
                    .isEqualTo(broker.bootstrapServers());
        }
    }
}
