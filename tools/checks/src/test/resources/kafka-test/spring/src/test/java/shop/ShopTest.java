package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import proglog.kafkatest.Fault;
import proglog.kafkatest.TestBroker;
import proglog.kafkatest.WithTestBroker;

@SpringBootTest(properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@WithTestBroker(topics = "orders")
class ShopTest {

    @SpringBootApplication
    static class Shop {
        final BlockingQueue<String> billed = new LinkedBlockingQueue<>();

        @KafkaListener(topics = "orders", groupId = "billing")
        void bill(String order) {
            billed.add(order);
        }

        String nextBilled() throws InterruptedException {
            return billed.poll(30, TimeUnit.SECONDS);
        }
    }

    @Autowired Shop shop;
    @Autowired KafkaTemplate<String, String> kafka;

    @Test
    void billsAnOrderWhoseAcknowledgementIsLost(TestBroker broker) throws Exception {
        Fault lost = broker.on("Produce").loseResponse();

        kafka.send("orders", "pen").get();

        assertEquals("pen", shop.nextBilled());
        assertEquals(1, lost.hits());
    }
}
