package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import proglog.kafkatest.Fault;
import proglog.kafkatest.TestBroker;
import proglog.kafkatest.WithTestBroker;

@WithTestBroker(topics = {"orders", "invoices", "purchases"}, partitions = 1)
class ShopTest {

    @Test
    void aPurchaseIsCharged(TestBroker broker) {
        try (Payments payments = Payments.start(broker.bootstrapServers())) {
            broker.send("purchases", "purchase-1", "30");
            broker.awaitProcessed("payments");

            assertEquals(30, payments.total());
        }
    }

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
        broker.send("orders", null, "lamp");
        Billing billing = new Billing(broker.bootstrapServers());
        broker.on("Produce").topic("invoices").respondWith("POLICY_VIOLATION");
        assertThrows(ExecutionException.class, billing::billNextOrders);

        billing.billNextOrders();

        assertEquals(1, count(broker, "invoices", "lamp"));
    }

    private static long count(TestBroker broker, String topic, String value) {
        return broker.records(topic).stream().filter(one -> value.equals(one.value())).count();
    }
}
