package shop.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import proglog.kafkatest.TestBroker;
import proglog.kafkatest.WithTestBroker;
import shop.Shop;

/** What the kit's annotation has beyond Spring's. */
@SpringBootTest
@WithTestBroker(topics = "orders", ownBroker = true)
class OwnBrokerTest {

    @Autowired Shop shop;

    @RepeatedTest(2)
    void eachTestFindsTheBrokerRunning(TestBroker broker, @Autowired TestBroker bean) throws Exception {
        assertEquals(broker, bean);
        assertEquals("pen", shop.order("pen"));
        broker.awaitProcessed("billing");

        broker.kill();
    }
}
