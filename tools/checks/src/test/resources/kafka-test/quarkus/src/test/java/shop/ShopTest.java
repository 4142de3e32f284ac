package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import proglog.kafkatest.Fault;
import proglog.kafkatest.TestBroker;
import proglog.kafkatest.WithTestBroker;

@QuarkusTest
@WithTestBroker(topics = "orders")
class ShopTest {

    @Inject Shop shop;

    @Test
    void billsAnOrderWhoseAcknowledgementIsLost(TestBroker broker) throws Exception {
        Fault lost = broker.on("Produce").loseResponse();

        shop.orders.send("pen").toCompletableFuture().get(30, TimeUnit.SECONDS);

        assertEquals("pen", shop.billed.poll(30, TimeUnit.SECONDS));
        assertEquals(1, lost.hits());
    }
}
