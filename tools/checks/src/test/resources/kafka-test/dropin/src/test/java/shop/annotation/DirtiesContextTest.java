package shop.annotation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@SpringJUnitConfig(Application.class)
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
@EmbeddedKafka(partitions = 3)
class DirtiesContextTest {

    @RepeatedTest(2)
    void eachContextHasAnEmptyBroker(@Autowired Application application) throws Exception {
        assertEquals(0, application.send("orders"));
        assertEquals(3, application.partitions("orders"));
    }
}
